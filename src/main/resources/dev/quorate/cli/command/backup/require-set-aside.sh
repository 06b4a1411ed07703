# shellcheck shell=bash
# Fails if the start script cannot start from set-aside data.
if [[ ! -e $QUORATE_CONFIG_DIR/set-aside.sh ]]; then
  echo "its start script is too old to use set-aside data. Download the data with kubectl zk backup --from." >&2
  exit 1
fi

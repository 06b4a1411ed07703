# shellcheck shell=bash disable=SC2012
# Sends the two newest snapshots, and then the transaction logs, which therefore cover the time during which the snapshots were
# written. The newest snapshot may be incomplete; in that case the previous one is used. $0 is the directory on the data volume.
set -euo pipefail
shopt -s nullglob # a new ensemble has no log yet
data=$QUORATE_DATA_DIR
log=${QUORATE_DATA_LOG_DIR:-$data}
if [[ $0 == . || $log == "$data" ]]; then
  log=$log/$0
else
  # shellcheck source=/dev/null
  if ! source "$QUORATE_CONFIG_DIR/set-aside.sh" 2>/dev/null || ! log=$(find_log_folder "$0") || [[ -z $log ]]; then
    echo "cannot find the transaction logs of $0" >&2
    exit 1
  fi
fi
data=$data/$0/version-2
log=$log/version-2
send() {
  local file size
  for file; do
    size=$(stat -c %s "$file")
    printf '%s %s\n' "$size" "${file##*/}"
    head -c "$size" "$file"
  done
}
snapshots=("$data"/snapshot.*)
if ((${#snapshots[@]} == 0)); then
  echo 'no snapshot found in the data directory' >&2
  exit 1
fi
{
  mapfile -t newest < <(ls -t "${snapshots[@]}" | head -n 2)
  send "${newest[@]}"
  send "$log"/log.*
  if [[ -e $data/currentEpoch ]]; then
    send "$data/currentEpoch"
  fi
  echo 0 end
} | gzip -1

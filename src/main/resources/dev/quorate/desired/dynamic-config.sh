# shellcheck shell=bash
# Sourced by start.sh. Reads and prunes the dynamic configuration files.

declare id data # set by start.sh

readonly KEPT_DYNAMIC_CONFIGS=5

# A client port must have at least four digits, so that a truncated file never looks complete. A final newline cannot serve as
# the check, because ZooKeeper writes none. From 3.10 on, a line may have two client ports.
readonly SERVER='server\.(0|[1-9][0-9]*)=[^;[:space:]]+:[0-9]+:[0-9]+:(participant|observer)'
readonly CLIENT_PORTS=';([^;[:space:]]*;)?([^;[:space:]]+:)?[0-9]{4,5}'

is_complete() {
  local line=$SERVER$CLIENT_PORTS
  if may_lack_client_ports; then
    line+="|$SERVER;?"
  fi
  [[ -r $1 ]] && ! grep -aqvxE "$line" "$1" && grep -aqE ':participant(;|$)' "$1"
}

names_me() {
  grep -q "^server\.$id=" "$1"
}

servers_of() {
  sed -n 's/^server\.\([0-9]*\)=.*:\([a-z]*\)\(;.*\)\{0,1\}$/\1 \2/p' "$1" | sed 's/ participant//; s/ observer/ (observer)/' | paste -sd, | sed 's/,/, /g'
}

# Prints the versions of the dynamic configuration files that ZooKeeper wrote, newest first. A version is a hexadecimal number
# of up to 64 bits.
list_versions() {
  local file version padded
  for file in "$DYNAMIC_CONFIG".*; do
    version=${file##*.}
    if [[ $version =~ ^[0-9a-f]{1,16}$ ]]; then
      printf -v padded '%16s' "$version"
      printf '%s %s\n' "${padded// /0}" "$version"
    fi
  done | LC_ALL=C sort -r | sed 's/.* //'
}

newest_complete_list() {
  local version
  for version in $(list_versions); do
    if is_complete "$DYNAMIC_CONFIG.$version"; then
      printf '%s' "$DYNAMIC_CONFIG.$version"
      return
    fi
  done
}

set_aside_incomplete_configs() {
  local list=$1 version folder=
  for version in $(list_versions); do
    if [[ $DYNAMIC_CONFIG.$version == "$list" ]]; then
      break
    fi
    if [[ -z $folder ]]; then
      folder=$(set_aside_folder "$data")
    fi
    mv "$DYNAMIC_CONFIG.$version" "$folder/"
    say "the dynamic configuration zoo.cfg.dynamic.$version is incomplete; moved it to $folder"
  done
}

prune_dynamic_configs() {
  local version kept=0
  for version in $(list_versions); do
    kept=$((kept + 1))
    if ((kept > KEPT_DYNAMIC_CONFIGS)); then
      rm -f "$DYNAMIC_CONFIG.$version"
    fi
  done
}

# shellcheck shell=bash
# Sourced by start.sh. Sets old data aside instead of deleting it, puts it back for a recovery, and deletes it when it is no
# longer needed. `kubectl zk` also sources this file, to call find_log_folder. It sets only $data and $log, so that function
# must use nothing from other files.

declare id data log conf membership volumes set_aside_time # set by start.sh

# ---- setting data aside ----------------------------------------------------------------------------------------------

# Creates a folder that no earlier start has used, so that nothing is ever overwritten.
set_aside_folder() {
  local base number=1 folder
  base=$1/$SET_ASIDE_PREFIX$set_aside_time
  folder=$base
  while [[ -e $folder ]]; do
    number=$((number + 1))
    folder=$base-$number
  done
  mkdir -m 700 "$folder"
  printf '%s' "$folder"
}

# The server id is set aside too if the data is foreign.
set_aside() {
  local foreign=$1 volume item folder moved
  rm -f "$GENERATED_ZOO_CFG" "$GENERATED_ZOO_CFG.tmp" # generated at each start, and contains a secret
  for volume in "${volumes[@]}"; do
    moved=()
    for item in version-2 conf ${foreign:+"$MYID_NAME"}; do
      if [[ -e $volume/$item ]]; then
        moved+=("$volume/$item")
      fi
    done
    if ((${#moved[@]} > 0)); then
      folder=$(set_aside_folder "$volume")
      mv "${moved[@]}" "$folder/"
      say "set aside the old data of $volume in $folder; you can delete that directory when you do not need the data"
    fi
  done
}

# The chosen member of a recovery may be unable to start, and the next recovery then needs the data of this member. A
# membership list with further members proves that the operator has seen the new history serve.
wait_until_replacement_serves() {
  local server history
  if ! is_of_another_history || ! has_transactions; then
    return 0
  fi
  server=$(<"$membership")
  history=$(desired_history)
  if [[ $server == *$'\n'* ]]; then
    return 0
  fi
  say "server.$id keeps its data until ${server%%=*} serves the restored or recovered data"
  write_atomically "$AWAITED_HISTORY" <<<"$history" # `kubectl zk recover` reads this
  until serves "$server"; do
    sleep 0.5
    if [[ $(<"$membership") != "$server" || $(desired_history) != "$history" ]]; then
      # The decision to join is outdated: a new recovery may even have chosen this member. So start.sh begins again, with the
      # data still in place. 'exec' keeps the container running; an exit would count as a crash, and cause a back-off.
      exec "$BASH" "$0"
    fi
  done
}

# Succeeds if the voter whose server line is $1 serves. Bash cannot query a server without a plaintext port, but only a
# leader that has loaded its data listens on the quorum port.
serves() {
  local name=${1#*=} host
  read -r host _ <<<"$(resolve_addresses "${name%%:*}")"
  if [[ -z $host ]]; then
    return 1
  fi
  if [[ $1 == *';' ]]; then
    timeout 5 "$BASH" -c ": <>/dev/tcp/$host/2888" 2>/dev/null
  else
    POD_IP=$host QUORATE_RUN_DIR='' timeout 5 "$BASH" "$QUORATE_CONFIG_DIR/probe.sh" ready >/dev/null
  fi
}

# ---- recovering from set-aside data ----------------------------------------------------------------------------------

has_snapshot() {
  local snapshots=("$1"/version-2/snapshot.*)
  ((${#snapshots[@]} > 0))
}

# Prints the names of the folders that contain a database, on one line.
list_set_aside_databases() {
  local folder
  for folder in "$data/$SET_ASIDE_PREFIX"*; do
    if has_snapshot "$folder"; then
      printf '%s\n' "${folder##*/}"
    fi
  done | paste -sd' '
}

# Prints the folder with the transaction logs that belong to the snapshots in the folder named $1, or nothing. On a log volume,
# earlier releases may have named it a few seconds later.
find_log_folder() {
  local names=("$1") name seconds delay
  if [[ $log != "$data" && $1 =~ ^set-aside-([0-9]{8})T(..)(..)(..)Z ]]; then
    seconds=$(date -u -d "${BASH_REMATCH[1]} ${BASH_REMATCH[2]}:${BASH_REMATCH[3]}:${BASH_REMATCH[4]}" +%s)
    for delay in 0 1 2 3; do
      names+=("set-aside-$(date -u -d "@$((seconds + delay))" +%Y%m%dT%H%M%SZ)")
    done
  fi
  for name in "${names[@]}"; do
    if [[ -d $log/$name/version-2 ]]; then
      printf '%s' "$log/$name"
      return
    fi
  done
}

# Makes the database in the folder named $1 the current one. The file used-by lets an interrupted attempt continue.
use_set_aside_database() {
  local folder=$data/$1 log_folder
  log_folder=$(find_log_folder "$1")
  if [[ $(first_line "$folder/$USED_BY_NAME") != "$(desired_history)" ]]; then
    if [[ $1 == */* || -z $log_folder ]] || ! has_snapshot "$folder"; then
      refuse "$NOBODY_TO_JOIN" "the recovery names $folder, which has no snapshot or no transaction log folder. Nothing was changed." \
        "To salvage a snapshot, see docs/how-to/disaster-recovery.md. $(recovery_advice)"
    fi
    write_durably "$folder/$USED_BY_NAME" <<<"$(desired_history)"
  fi
  # All attempts name their folders after the first one, so that find_log_folder can match the folders of the two volumes.
  set_aside_time=$(date -u -r "$folder/$USED_BY_NAME" +%Y%m%dT%H%M%SZ)
  if [[ -n $log_folder ]]; then
    swap_database "$log_folder"
  fi
  swap_database "$folder"
  say "server.$id uses the data from $folder"
}

swap_database() {
  local volume=${1%/*}
  if [[ ! -d $1/version-2 ]]; then
    return 0
  fi
  set_aside_database "$volume"
  mv "$1/version-2" "$volume/"
}

set_aside_database() {
  local folder
  if [[ ! -e $1/version-2 ]]; then
    return 0
  fi
  folder=$(set_aside_folder "$1")
  mv "$1/version-2" "$folder/"
}

# `kubectl zk recover` finds the folder names in the termination message, because it cannot enter a container that has exited.
recovery_advice() {
  local names
  names=$(list_set_aside_databases)
  printf '%s' "${names:+The volume has set-aside data: $names. }To see which members have data, run kubectl zk recover."
}

# ---- deleting set-aside data -----------------------------------------------------------------------------------------

# Until the member has served with its new data, the set-aside data may be the last usable copy. The readiness probe removes
# this file.
mark_as_not_served() {
  mkdir -p "$conf"
  write_durably "$NOT_SERVED_MARKER" </dev/null
}

has_served() {
  has_database && [[ ! -e $NOT_SERVED_MARKER ]]
}

free_percent() {
  local used
  used=$(df --output=pcent "$1" | tail -n 1 | tr -dc 0-9)
  printf '%s' $((100 - ${used:-0}))
}

prune_set_aside_folders() {
  local volume folder now
  if ! has_served; then
    return 0
  fi
  printf -v now '%(%s)T' -1
  for volume in "${volumes[@]}"; do
    for folder in "$volume/$SET_ASIDE_PREFIX"*; do # sorted by name, so the oldest comes first
      if [[ ! -w $folder ]]; then
        continue
      fi
      if ((now - $(stat -c %Y "$folder") > KEPT_DAYS * 86400)); then
        say "$folder is older than $KEPT_DAYS days; deleting it"
      elif (($(free_percent "$volume") < MIN_FREE_PERCENT)); then
        say "deleting $folder, because less than $MIN_FREE_PERCENT% of $volume is free"
      else
        continue
      fi
      rm -rf "$folder"
    done
  done
}

# A member sets its own data aside before it copies the data of another history. If the volume has no space for a second copy,
# it first deletes earlier set-aside folders, and then old snapshots. That is safe because the current data is complete.
make_room_for_history() {
  local folder needed
  if ! is_of_another_history || ! has_served; then
    return 0
  fi
  needed=$(du -sk "$data/version-2" | tr -dc '0-9\t' | cut -f 1)
  for folder in "$data/$SET_ASIDE_PREFIX"*; do # sorted by name, so the oldest comes first
    if ! lacks_kibibytes "$needed"; then
      return 0
    fi
    say "deleting $folder to free disk space for the restored or recovered data"
    rm -rf "$folder"
  done
  if lacks_kibibytes "$needed"; then
    delete_old_snapshots_and_logs
  fi
}

lacks_kibibytes() {
  (($(df -k --output=avail "$data" | tail -n 1 | tr -dc 0-9) < $1))
}

# ZooKeeper ends a snapshot with the string "/", and recognizes a complete one by those five bytes: the length 00 00 00 01 and
# the character 2f. They are compared in Base64, because a Bash string cannot hold zero bytes. The checksum is not verified.
# A compressed snapshot ends differently, so it never counts as complete.
is_complete_snapshot() {
  [[ $(tail -c 5 "$1" | base64) == AAAAAS8= ]]
}

# Keeps the newest complete snapshot and the logs that it needs. A log is named after its first zxid, so those begin with the
# last log that starts at or before the snapshot. Without a complete snapshot, nothing is deleted.
delete_old_snapshots_and_logs() {
  local file zxid snapshot=0 first_log=0
  for file in "$data"/version-2/snapshot.*; do
    zxid=$(zxid_of "$file")
    if ((zxid > snapshot)) && is_complete_snapshot "$file"; then snapshot=$zxid; fi
  done
  for file in "$data"/version-2/log.*; do
    zxid=$(zxid_of "$file")
    if ((zxid > first_log && zxid <= snapshot)); then first_log=$zxid; fi
  done
  delete_before_zxid "$snapshot" "$data"/version-2/snapshot.*
  delete_before_zxid "$first_log" "$data"/version-2/log.*
}

# Prints -1 if the file name does not end with a zxid.
zxid_of() {
  if [[ $1 =~ \.([0-9a-f]+)$ ]]; then printf '%s' $((16#${BASH_REMATCH[1]})); else printf '%s' -1; fi
}

delete_before_zxid() {
  local file zxid
  for file in "${@:2}"; do
    zxid=$(zxid_of "$file")
    if ((zxid >= 0 && zxid < $1)); then
      say "deleting $file to free disk space for the restored or recovered data"
      rm -f "$file"
    fi
  done
}

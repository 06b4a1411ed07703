# shellcheck shell=bash
# Sourced by start.sh. Recognizes foreign data, which this member cannot use: data that was written with a different server id,
# host name or log volume. It may be the only copy, and intact for the right spec. So it is set aside only after the member
# has left the membership list, and only while a quorum serves without it.

declare id own_name data log membership # set by start.sh

# The StatefulSet exists by now, so with whenDeleted: Delete, the deletion of the resource would delete the data.
readonly RECREATE="make sure that spec.storage.retention.whenDeleted is Retain, and recreate the ZookeeperCluster"

# The find_foreign functions print nothing, or a finding: the short reason $1 on the first line, and then the details.
print_finding() {
  printf '%s\n%s' "$1" "${*:2}"
}

foreign_reason() {
  printf '%s' "${1%%$'\n'*}"
}

foreign_details() {
  printf '%s' "${1#*$'\n'}"
}

refuse_foreign_data_while_listed() {
  local foreign=$1
  if [[ -n $foreign ]] && names_me "$membership"; then
    refuse "$FOREIGN_VOLUME" "$(foreign_details "$foreign")"
  fi
}

find_foreign_id() {
  local volume=$1 found
  found=$(first_word "$volume/$MYID_NAME")
  if [[ -n $found && $found != "$id" ]]; then
    print_finding "the volume belongs to another member" \
      "the volume at $volume belongs to server.$found, but this pod is server.$id. Nothing was changed.$(first_id_advice "$found")" \
      "Bind the PVC to its original volume or, if this data can be deleted, annotate the pod with zookeeper.quorate.dev/replace=true."
  fi
}

# Prints the first server id that would give this pod the id $1, if there is a valid one.
first_id_advice() {
  local first
  if [[ $1 =~ ^[0-9]{1,2}$ ]]; then
    first=$((10#$1 - id + 10#$QUORATE_ID_OFFSET))
    if ((first >= 0)); then
      printf ' If all members report this, %s with spec.firstServerId: %s.' "$RECREATE" "$first"
    fi
  fi
}

# Without its transaction logs, ZooKeeper would serve the last snapshot, and report no error.
find_foreign_log_layout() {
  local logs_beside_snapshots=("$data"/version-2/log.*)
  if ((${#logs_beside_snapshots[@]} > 0)); then
    if [[ $log != "$data" ]]; then
      print_finding "the data was written without a log volume" \
        "the volume at $data has its transaction logs beside its snapshots, but this pod has a log volume. Nothing was changed." \
        "To use the data, $RECREATE without spec.storage.log."
    fi
  elif [[ $log == "$data" ]] && has_snapshot "$data" && last_start_had_log_volume; then
    print_finding "the data was written with a log volume" \
      "the volume at $data has its transaction logs on a log volume, which this pod does not have. Nothing was changed." \
      "To use the data, $RECREATE with spec.storage.log."
  fi
}

# Every release has left the configuration of the last start on the data volume.
last_start_had_log_volume() {
  local log_directory
  log_directory=$(last_setting dataLogDir)
  [[ -n $log_directory && $log_directory != "$(last_setting dataDir)" ]]
}

last_setting() {
  if [[ -r $GENERATED_ZOO_CFG ]]; then
    sed -n "s/^$1=//p" "$GENERATED_ZOO_CFG" | tail -n 1
  fi
}

# A volume that was copied from another ensemble would make this member connect to the members of that ensemble. $1 is the
# volume's dynamic configuration.
find_foreign_name() {
  local name
  name=$(sed -n "s/^server\.$id=\([^:]*\):.*/\1/p" "$1")
  if [[ -z $name || $name == "$own_name" || (${QUORATE_ADOPTED:-} == true && $name == *.* && $own_name == "$name".*) ]]; then
    return
  fi
  print_finding "the volume comes from another cluster" \
    "the volume at $data comes from another cluster: in ${1##*/}, server.$id is not $own_name. Nothing was changed." \
    "If you added or removed spec.adopt, $RECREATE as it was." \
    "To discard the data and join empty, delete the PVC; to import the data, copy it from its source with a ZooKeeper client."
}

# Succeeds if a voter of the membership list serves, which it does only as a part of a quorum.
quorum_serves() {
  local server voters
  mapfile -t voters < <(grep ':participant;' "$membership")
  for server in "${voters[@]}"; do
    if serves "$server"; then
      return 0
    fi
  done
  return 1
}

keep_foreign_data_without_quorum() {
  local foreign=$1
  if [[ -n $foreign ]] && ! quorum_serves; then
    refuse "$FOREIGN_VOLUME" "$(foreign_details "$foreign") The member keeps this data while no quorum serves."
  fi
}

# shellcheck shell=bash
# Sourced by start.sh. Handles the special cases of a start: bootstrap, a new history, restore, adoption and file ownership.

declare id own_name data log conf membership volumes # set by start.sh

# ---- the first start -------------------------------------------------------------------------------------------------

# Until an ensemble has formed, its members may start with an empty database. That is safe only if no member has data: two
# empty voters would elect a leader, and a third voter would then discard its data. So an init container reports to the
# operator what the volumes contain, and the server container waits until the operator has the reports of all members.

# Prints 'data' if an ensemble has ever formed on these volumes, however little of it is left, and otherwise 'empty'. Any
# other output explains why the state is unknown.
report_volume_state() {
  local folder
  read_environment
  for folder in "${volumes[@]}"; do
    if ! is_readable "$folder"; then
      refuse "$WRITE_FAILED" "$folder cannot be read; check its owner and spec.pod.securityContext"
    fi
  done
  for folder in "$conf" "$data/version-2" "$log/version-2"; do
    if [[ -e $folder ]] && ! is_readable "$folder"; then
      refuse "$WRITE_FAILED" "$folder cannot be read; check its owner and spec.pod.securityContext"
    fi
  done
  if [[ -n $(list_versions) ]] || { has_transactions && [[ $(recorded_state) != bootstrap ]]; }; then
    printf 'data\n'
  else
    printf 'empty\n'
  fi
}

is_readable() {
  [[ -d $1 && -r $1 && -x $1 ]]
}

has_transactions() {
  local files=({"$data","$log"}/version-2/{snapshot,log}.*)
  ((${#files[@]} > 0))
}

# Prints 'true' if this member may start with an empty database. The operator sets the value as a pod annotation. A pod that
# an earlier release created does not mount the annotation and would wait indefinitely, so it always gets 'true'.
answer() {
  if [[ -n ${QUORATE_BOOTSTRAP_DIR:-} ]]; then first_word "$QUORATE_BOOTSTRAP_DIR/allowed"; else printf 'true'; fi
}

wait_for_answer() {
  if [[ ${QUORATE_BOOTSTRAP:-} != true || -n $(answer) || $(first_word "$QUORATE_MEMBERSHIP_DIR/formed") == true ]]; then
    return 0
  fi
  say "waiting for every member to report whether its volumes contain data; an empty database is allowed only if none does"
  while [[ -z $(answer) && $(first_word "$QUORATE_MEMBERSHIP_DIR/formed") != true ]]; do
    sleep 0.2
  done
}

# ---- confirming that the volumes are empty ---------------------------------------------------------------------------

# A running server can receive data at any time, and does not report whether it has any. So before the operator gives up
# ephemeral data, it asks the members to exit if they are empty. They repeat that exit for as long as the operator asks.
is_asked_to_confirm() {
  [[ $(first_word "$QUORATE_MEMBERSHIP_DIR/confirm-empty") == true ]]
}

is_empty() {
  ! has_transactions && [[ -z $(list_set_aside_databases) ]]
}

# Call this only while no server runs.
confirm_empty_if_asked() {
  if ! is_asked_to_confirm || ! is_empty; then
    return 0
  fi
  say "server.$id confirms that it has no data, and does not start while the operator asks for that confirmation"
  exit "$CONFIRMED_EMPTY"
}

kill_empty_server_when_asked() {
  while is_empty && kill -0 "$1" 2>/dev/null; do
    if is_asked_to_confirm; then
      kill -KILL "$1" 2>/dev/null || true
    fi
    sleep 1
  done
}

# ---- a new history ---------------------------------------------------------------------------------------------------

# After a majority is permanently lost, an administrator chooses one member, and the ensemble continues from its data. Members
# that return with older volumes could elect a leader among themselves, so each volume records the history that it belongs to.
first_line() {
  local line=
  if [[ -r $1 ]]; then
    IFS= read -r line <"$1" || true
  fi
  printf '%s' "$line"
}

desired_history() {
  first_line "$QUORATE_MEMBERSHIP_DIR/history"
}

# The kubelet mounts ConfigMaps from a cache, so a new pod can get the membership list from before a recovery. The ConfigMap
# can also be newer than the pod. So each pod waits only once, for longer than the kubelet needs to update a volume.
wait_for_current_history() {
  local expected deadline=$((SECONDS + 180))
  IFS= read -r expected <<<"${QUORATE_HISTORY:-}"
  if [[ -z $expected || -e $HISTORY_CHECKED_MARKER ]]; then
    return 0
  fi
  if [[ $(desired_history) != "$expected" ]]; then
    say "waiting for the kubelet to update the membership list for '$expected'"
  fi
  while [[ $(desired_history) != "$expected" ]] && ((SECONDS < deadline)); do
    sleep 0.5
  done
  write_atomically "$HISTORY_CHECKED_MARKER" <<<"$expected"
}

is_of_another_history() {
  local desired
  desired=$(desired_history)
  [[ -n $desired && $desired != "$(first_line "$HISTORY_RECORD")" ]]
}

write_history() {
  local desired
  desired=$(desired_history)
  if [[ -n $desired ]]; then
    write_durably "$HISTORY_RECORD" <<<"$desired"
  fi
}

# The ID of a history is the user's request: "restore BACKUP ...", "POD ..." or "POD set-aside-TIME ...". The container that
# restores a backup also records the history, so it has not run if this function finds such a request.
select_requested_data() {
  local subject source
  read -r subject source _ <<<"$(desired_history)"
  if [[ $subject == restore ]]; then
    refuse "$NOBODY_TO_JOIN" "the backup $source has not been restored to this volume. Nothing was changed." \
      "Request the restore again or, to continue without the backup, run kubectl zk recover."
  fi
  if [[ $source == "$SET_ASIDE_PREFIX"* ]]; then
    use_set_aside_database "$source"
  fi
}

# Applies only if this member is the only one in the membership list. Its epoch must be higher than any epoch that clients may
# have seen from the lost members. The number of minutes since 1970 is high enough, because leaders are not elected every
# minute. The history is recorded last, so that an interrupted attempt is repeated.
begin_history() {
  local epoch accepted replaced minutes folder lists
  if ! has_only_this_member "$membership" || is_empty; then
    return 0
  fi
  replaced=$(first_word "$ACCEPTED_EPOCH" | tr -dc 0-9)
  select_requested_data
  if ! has_database; then
    return 0
  fi
  mark_as_not_served
  epoch=$(first_word "$CURRENT_EPOCH")
  accepted=$(first_word "$ACCEPTED_EPOCH")
  epoch=$((10#${epoch:-0} > 10#${accepted:-0} ? 10#${epoch:-0} : 10#${accepted:-0}))
  epoch=$((epoch > 10#${replaced:-0} ? epoch : 10#${replaced:-0}))
  printf -v minutes '%(%s)T' -1
  minutes=$((minutes / 60))
  epoch=$((epoch < minutes ? minutes : epoch + 1))
  lists=("$DYNAMIC_CONFIG"*)
  if ((${#lists[@]} > 0)); then
    folder=$(set_aside_folder "$data")
    mv "${lists[@]}" "$folder/"
  fi
  write_durably "$ACCEPTED_EPOCH" <<<"$epoch"
  write_durably "$CURRENT_EPOCH" <<<"$epoch"
  write_durably "$RECOVERY_EPOCH" <<<"$epoch" # the member extension closes all sessions in this epoch
  # The version of a dynamic configuration is a zxid, whose upper 32 bits are the epoch.
  grep "^server\.$id=" "$membership" | write_durably "$DYNAMIC_CONFIG.$(printf '%x' $((epoch << 32)))"
  write_history
  say "server.$id starts as the only member after a recovery or restore; the other members will copy its data"
}

# ---- restore from an uploaded backup file ----------------------------------------------------------------------------

# `kubectl zk restore NAME FILE` uploads the backup next to the current data and terminates the pod. The backup is installed
# here, while no server is running that could write to the data folder. This must be the only member: any other member has the
# previous data, and could win an election with it.
readonly MAX_UPLOAD_AGE_SECONDS=900

take_up_backup() {
  local blocker volume
  if [[ -d $UPLOADED_BACKUP ]]; then
    blocker=$(find_restore_blocker "$UPLOADED_BACKUP")
    if [[ -n $blocker ]]; then
      rm -rf "$UPLOADED_BACKUP"
      say "deleted the uploaded backup without restoring it: $blocker"
    else
      rm -rf "$ACCEPTED_BACKUP"
      mv "$UPLOADED_BACKUP" "$ACCEPTED_BACKUP" # from here on, an interrupted restore resumes at the next start
    fi
  fi
  if [[ ! -d $ACCEPTED_BACKUP ]]; then
    return 0
  fi
  mark_as_not_served
  for volume in "${volumes[@]}"; do
    set_aside_database "$volume"
  done
  if [[ $log != "$data" ]]; then
    mkdir "$log/version-2"
  fi
  mv "$ACCEPTED_BACKUP" "$data/version-2"
  say "server.$id starts from the uploaded backup; its previous data is set aside and will be deleted after $KEPT_DAYS days"
}

find_restore_blocker() {
  local newest now
  newest=$(newest_complete_list)
  printf -v now '%(%s)T' -1
  if [[ -z $newest ]] || ! has_only_this_member "$newest" || ! has_only_this_member "$membership"; then
    printf 'server.%s is not the only member' "$id"
  elif ((now - $(stat -c %Y "$1") > MAX_UPLOAD_AGE_SECONDS)); then
    printf 'it was uploaded more than %s minutes ago, and the current data has been in use since then' $((MAX_UPLOAD_AGE_SECONDS / 60))
  fi
}

has_only_this_member() {
  names_me "$1" && ! grep -qv "^server\.$id=" "$1"
}

# ---- a volume from before an adoption --------------------------------------------------------------------------------

# A Helm chart stores the server list outside the volume, so an adopted volume has data but no dynamic configuration. The
# member cannot join as an observer, because a leader with a static configuration cannot make it a voter again. Instead it
# starts with the membership list, as it did with the chart's list, until ZooKeeper has written a dynamic configuration.
is_adopted_volume() {
  local recorded_id=$1 foreign=$2
  if [[ ${QUORATE_ADOPTED:-} != true || $recorded_id != "$id" || -n $foreign || -n $(list_versions) ]]; then
    return 1
  fi
  if [[ -e $START_RECORD && $(recorded_state) != adopted ]]; then
    return 1
  fi
  has_database && ! is_of_another_history && grep -q "^server\.$id=.*:participant;" "$membership"
}

# A standalone server ignores myid, so the file may be missing or have any value.
give_id_to_standalone_volume() {
  if [[ ${QUORATE_ADOPTED:-} != true || -e $START_RECORD || -n $(list_versions) ]]; then
    return 0
  fi
  if has_only_this_member "$membership" && has_database; then
    write_identity
  fi
}

take_up_adopted_volume() {
  mkdir -p "$conf"
  forget_marker
  write_record adopted
  write_durably "$DYNAMIC_CONFIG" <"$membership"
  say "server.$id restarts as a member: its volume is from before the adoption; membership list: servers $(servers_of "$DYNAMIC_CONFIG")"
}

# ---- files of another user -------------------------------------------------------------------------------------------

# Files of another user are fine if the group has access, which the kubelet arranges for fsGroup. Otherwise this script would
# treat unreadable files as lost, and ZooKeeper would fail later with a less helpful message.
check_access() {
  local volume item
  for volume in "${volumes[@]}"; do
    for item in "$volume" "$volume"/{"$MYID_NAME",version-2,conf,conf/started-as,conf/zoo.cfg.dynamic.*}; do
      if [[ -e $item && ! -O $item ]] && [[ ! -r $item || (-d $item && ! -x $item) ]]; then
        refuse_wrong_owner "$item" read
      fi
    done
    check_writable "$volume" "$volume/version-2"
    if [[ $volume == "$data" ]]; then
      check_writable "$volume" "$conf"
    fi
  done
}

check_writable() {
  local volume=$1 folder=$2
  if [[ ! -e $folder ]]; then
    folder=$volume
  fi
  if [[ ! -w $folder && ! -O $folder ]] && ! is_read_only "$volume"; then
    refuse_wrong_owner "$folder" write
  fi
}

# On a read-only mount, the owner is not the reason why a folder cannot be written.
is_read_only() {
  grep -qE "^[^ ]+ $1 [^ ]+ ro[, ]" /proc/mounts
}

refuse_wrong_owner() {
  refuse "$WRITE_FAILED" "$1 belongs to user $(stat -c %u "$1"), and user $EUID cannot $2 it." \
    "In spec.pod.securityContext, restore runAsUser or set fsGroup without fsGroupChangePolicy; or chown the volume in an init container."
}

# ---- cluster UID and cluster domain ----------------------------------------------------------------------------------

# The volume may be left over from a deleted ZookeeperCluster that had the same name but different data.
cluster_uid() {
  first_word "$QUORATE_MEMBERSHIP_DIR/cluster-uid"
}

recorded_uid() {
  if [[ -r $START_RECORD ]]; then
    sed -n "s/^cluster-uid=//p" "$START_RECORD"
  fi
}

copied_from_this_cluster() {
  [[ -n $(cluster_uid) && $(recorded_uid) == "$(cluster_uid)" ]]
}

write_cluster_uid() {
  if ! copied_from_this_cluster; then
    printf "%s\n" state=joiner "cluster-uid=$(cluster_uid)" | write_durably "$START_RECORD"
  fi
}

# The kubelet writes the pod's fully qualified name, which includes the cluster domain, into the pod's hosts file.
check_domain() {
  local full=
  read -r _ full _ < <(getent hosts "$POD_NAME") || true
  if [[ $full == "$own_name" || $full != "${own_name%%.svc.*}.svc."* ]]; then
    return 0
  fi
  refuse "$NAME_UNRESOLVED" "the DNS domain of this Kubernetes cluster is '${full#*.svc.}', but the operator uses '${own_name#*.svc.}'. Set QUORATE_CLUSTER_DOMAIN (Helm value operator.clusterDomain)."
}

speaks_tls() { [[ -n ${QUORATE_TLS_DIR:-} ]]; }

# The init container ignores errors. The same error occurs again in the server container, whose termination is reported.
if [[ ${1:-} == tell-volumes ]]; then
  (report_volume_state) >"$2" || true
  exit 0
fi

if speaks_tls; then
  # shellcheck source-path=SCRIPTDIR
  source "${BASH_SOURCE[0]%/*}/certificates.sh"
fi

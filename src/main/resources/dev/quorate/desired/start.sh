#!/usr/bin/env bash
# Starts one ZooKeeper member. The script determines the member's server id and the dynamic configuration to start with, and
# then runs the server. It trusts the data on a volume only if the volume agrees with the membership list, which the operator
# publishes in a ConfigMap. The script has no other membership logic: the operator changes the ensemble, and ZooKeeper owns
# the dynamic configuration ("list" in names).
#
# Exit codes (ZooKeeper's own are 1, 2, 3, 4, 10, 12, 13, 14); see docs/troubleshooting/member-startup.md:
#   40  the environment of the container is not what the operator renders
#   41  the volume belongs to another member or cluster, or was written with a different log volume
#   42  the membership list is missing or incomplete
#   43  there is no ensemble to join: the only voter has lost its volume
#   44  the member's own name does not resolve to its address
#   45  the volume cannot be written, or a command failed
#   46  the configuration or the superuser's digest is missing
#   47  the disk of a voter was found empty; reported once, then the member joins as an observer
#   48  the member confirms that its volumes are empty, because the operator has asked
set -Eeuo pipefail
shopt -s nullglob

readonly BAD_ENVIRONMENT=40 FOREIGN_VOLUME=41 BAD_MEMBERSHIP=42 NOBODY_TO_JOIN=43
readonly NAME_UNRESOLVED=44 WRITE_FAILED=45 BAD_CONFIGURATION=46 DISK_WIPED=47 CONFIRMED_EMPTY=48
readonly KEPT_DAYS=7 MIN_FREE_PERCENT=10 FIRST_OBSERVER_ID=101
readonly EMPTY_VOLUME_MARKER='the volume is empty' # The operator looks for this text in exit messages; see MemberExitCode.

say() {
  printf 'quorate: %s\n' "$*"
}

refuse() {
  local code=$1
  shift
  say "refused: $*"
  exit "$code"
}

# shellcheck disable=SC2329 # The ERR trap calls it.
command_failed() {
  name_full_volumes || true
  refuse "$WRITE_FAILED" "a command failed in line $1, most often because a volume is full or read-only (see the previous log lines)." \
    "Free disk space or repair the volume; the container restarts automatically."
}

# Sets the globals, except for the paths in files.sh. A sourced file declares those that it reads, so that ShellCheck finds any
# other unassigned variable. Only set_aside_time changes later; see use_set_aside_database.
read_environment() {
  local name
  for name in POD_NAME QUORATE_DOMAIN QUORATE_ID_OFFSET QUORATE_CLIENT_PORT QUORATE_DATA_DIR \
    QUORATE_CONFIG_DIR QUORATE_MEMBERSHIP_DIR QUORATE_SUPERUSER_DIR QUORATE_RUN_DIR; do
    if [[ -z ${!name:-} ]]; then
      refuse "$BAD_ENVIRONMENT" "the environment variable $name is not set. The operator sets it in the pod template;" \
        "remove the override from spec.pod.template."
    fi
  done
  dns_deadline=${QUORATE_DNS_DEADLINE:-120}
  if ! [[ $QUORATE_ID_OFFSET =~ ^[0-9]+$ && $dns_deadline =~ ^[0-9]+$ && $POD_NAME =~ -([0-9]+)$ ]]; then
    refuse "$BAD_ENVIRONMENT" "the pod name '$POD_NAME' does not end in an ordinal, or QUORATE_ID_OFFSET or QUORATE_DNS_DEADLINE is not a number." \
      "Remove any override of these values from spec.pod.template."
  fi
  id=$((10#${BASH_REMATCH[1]} + 10#$QUORATE_ID_OFFSET))
  address=${POD_IP:-}
  own_name=$POD_NAME.$QUORATE_DOMAIN
  membership=$QUORATE_MEMBERSHIP_DIR/servers
  set_aside_time=$(date -u +%Y%m%dT%H%M%SZ)
  volumes=("$data")
  if [[ $log != "$data" ]]; then
    volumes+=("$log")
  fi
  readonly dns_deadline id address own_name membership volumes
}

check_mounts() {
  local digest=$1 file
  for file in zoo.cfg logback.xml; do
    if [[ ! -s $QUORATE_CONFIG_DIR/$file ]]; then
      refuse "$BAD_CONFIGURATION" "$QUORATE_CONFIG_DIR/$file is missing or empty." \
        "Check that the pod's config ConfigMap exists, and that spec.pod.template does not hide its mount."
    fi
  done
  if [[ ! $digest =~ ^[^:[:space:]]+:[A-Za-z0-9+/=]+$ ]]; then
    refuse "$BAD_CONFIGURATION" "$QUORATE_SUPERUSER_DIR/digest is missing or is not 'user:digest'." \
      "If the Secret <cluster>-superuser is damaged, delete it; the operator creates a new one."
  fi
  if ! is_complete "$membership"; then
    refuse "$BAD_MEMBERSHIP" "the membership list $membership is missing or incomplete." \
      "Delete the ConfigMap <cluster>-membership; the operator recreates it."
  fi
}

# ---- identity --------------------------------------------------------------------------------------------------------

write_identity() {
  local volume
  for volume in "${volumes[@]}"; do
    if [[ $(first_word "$volume/$MYID_NAME") != "$id" ]]; then
      write_durably "$volume/$MYID_NAME" <<<"$id"
    fi
  done
}

# ---- files -----------------------------------------------------------------------------------------------------------

first_word() {
  local word=
  if [[ -r $1 ]]; then
    read -r word _ <"$1" || true
  fi
  printf '%s' "$word"
}

write_atomically() {
  cat >"$1.tmp"
  mv -f "$1.tmp" "$1"
}

# For files that decide how the next start proceeds. They must not be empty after a power failure.
write_durably() {
  cat >"$1.tmp"
  sync "$1.tmp"
  mv -f "$1.tmp" "$1"
  sync "${1%/*}"
}

recorded_state() {
  if [[ -r $START_RECORD ]]; then
    sed -n "s/^state=//p" "$START_RECORD"
  fi
}

write_record() {
  if [[ $(recorded_state) != "$1" ]]; then
    printf 'state=%s\n' "$1" | write_durably "$START_RECORD"
  fi
}

forget_marker() {
  local volume
  for volume in "${volumes[@]}"; do
    rm -f "$volume/$INITIALIZE_NAME"
  done
}

# ---- restart, bootstrap or join --------------------------------------------------------------------------------------

operator_allows_bootstrap() {
  [[ $(answer) == true && ${QUORATE_BOOTSTRAP:-} == true && $(first_word "$QUORATE_MEMBERSHIP_DIR/formed") != true ]]
}

has_database() {
  has_snapshot "$data" && [[ -d $log/version-2 ]]
}

# Prints nothing if the volume is that of a current member. Otherwise prints one word, 'wiped' if data has been lost or else
# 'unusable', followed by the first reason.
find_volume_problem() {
  local list=$1 recorded_id=$2 foreign=$3
  if [[ -n $foreign ]]; then
    printf 'unusable %s' "$(foreign_reason "$foreign")"
  elif [[ ! -e $data/version-2 && ! -e $log/version-2 && ! -e $conf ]]; then
    if is_empty; then
      printf 'wiped %s' "$EMPTY_VOLUME_MARKER"
    else
      printf 'wiped %s' "the volume has only set-aside data"
    fi
  elif [[ -z $recorded_id ]]; then
    printf 'wiped %s' "the volume has no myid file"
  elif is_of_another_history; then
    if has_database; then
      printf 'unusable %s' "the volume's data is from before a restore or recovery of the ensemble"
    else
      printf 'unusable %s' "the volume has no database"
    fi
  elif [[ -z $list ]]; then
    printf 'unusable %s' "the volume has no complete dynamic configuration"
  elif ! names_me "$list"; then
    printf 'unusable %s' "the newest dynamic configuration ${list##*/} does not contain server.$id (it was removed or has not been added yet)"
  elif ! names_me "$membership"; then
    printf 'unusable %s' "the membership list does not contain server.$id (it was removed or has not been added yet)"
  elif ! has_database; then
    printf 'wiped %s' "the volume has a dynamic configuration but no database"
  fi
}

# Prints why this member must not start with an empty database, or nothing if it may.
find_bootstrap_blocker() {
  if [[ ${QUORATE_BOOTSTRAP:-} != true ]]; then
    printf '%s' "this is not the first start of the ensemble"
  elif ! operator_allows_bootstrap; then
    printf '%s' "the ensemble has already formed"
  elif ! grep -q "^server\.$id=.*:participant;" "$membership"; then
    printf '%s' "the initial membership list does not contain server.$id as a voter"
  elif [[ -e $BOOTSTRAPPED_MARKER && $(recorded_state) != bootstrap ]]; then
    printf '%s' "the volume was wiped after this pod bootstrapped"
  elif [[ -n $(list_versions) ]]; then
    printf '%s' "this volume has been part of a formed ensemble"
  fi
}

# Prepares the volumes for one of the four kinds of start, and runs the server with the matching dynamic configuration.
start_member() {
  local list=$1 recorded_id=$2 foreign=$3 digest=$4 problem
  if is_adopted_volume "$recorded_id" "$foreign"; then
    take_up_adopted_volume
    list=$DYNAMIC_CONFIG
  else
    problem=$(find_volume_problem "$list" "$recorded_id" "$foreign")
    if [[ -n $problem ]]; then
      wait_for_answer
    fi
    problem=$(find_volume_problem "$list" "$recorded_id" "$foreign") # the membership list may have changed meanwhile
    if [[ -z $problem ]]; then
      restart_member "$list"
    else
      bootstrap_or_join "$recorded_id" "$foreign" "$problem"
      list=$DYNAMIC_CONFIG
    fi
  fi
  configure_and_run_server "$list" "$digest"
}

# $3 is the output of find_volume_problem.
bootstrap_or_join() {
  local recorded_id=$1 foreign=$2 volume_state=${3%% *} volume_problem=${3#* } bootstrap_blocker
  bootstrap_blocker=$(find_bootstrap_blocker)
  if [[ -z $bootstrap_blocker ]]; then
    bootstrap "$recorded_id" "$foreign" "$volume_problem"
  else
    join "$recorded_id" "$foreign" "$volume_state" "$volume_problem" "$bootstrap_blocker"
  fi
}

# ZooKeeper purges old snapshots and logs when it starts, but on a full volume this script cannot write the files for that start.
purge_if_full() {
  local settings=$QUORATE_CONFIG_DIR/zoo.cfg kept
  if ! grep -q '^autopurge\.purgeInterval=[1-9]' "$settings" || (($(free_percent "$data") != 0)); then
    return 0
  fi
  kept=$(sed -n 's/^autopurge\.snapRetainCount=//p' "$settings")
  say "$data is full; purging all but the newest $kept snapshots and their transaction logs"
  ZOOCFGDIR=$conf JVMFLAGS=-Xmx64m zkCleanup.sh -n "$kept" || say "the purge has failed"
}

restart_member() {
  local list=$1
  set_aside_incomplete_configs "$list"
  prune_set_aside_folders
  purge_if_full
  forget_marker
  rm -f "$DYNAMIC_CONFIG"
  write_record member
  say "server.$id restarts as a member: its data is complete and it is in the membership list; using ${list##*/} with servers $(servers_of "$list")"
}

# While wiped members wait as observers, the remaining voter tries to lead them, and each attempt raises the accepted epoch
# of all. A member never follows a leader with a lower epoch, so the wiped members must not start again from epoch 0.
set_aside_but_keep_accepted_epoch() {
  local foreign=$1 epoch=
  if copied_from_this_cluster; then
    epoch=$(first_word "$ACCEPTED_EPOCH")
  fi
  set_aside "$foreign"
  if [[ $epoch =~ ^[0-9]+$ ]]; then
    mkdir "$data/version-2"
    write_durably "$ACCEPTED_EPOCH" <<<"$epoch"
  fi
}

bootstrap() {
  local recorded_id=$1 foreign=$2 volume_problem=$3
  if [[ $(recorded_state) == bootstrap && $recorded_id == "$id" ]]; then
    say "server.$id bootstraps again: an earlier attempt stopped before the ensemble formed"
  else
    set_aside_but_keep_accepted_epoch "$foreign"
    mkdir -p "$conf"
    say "server.$id bootstraps: $volume_problem, and the ensemble has never formed"
  fi
  write_identity
  write_record bootstrap
  : >"$BOOTSTRAPPED_MARKER"
  write_durably "$DYNAMIC_CONFIG" <"$membership"
  forget_marker
  : >"$log/$INITIALIZE_NAME" # ZooKeeper looks for this marker next to the transaction log, and removes it when it loads the database
  say "initial configuration: servers $(servers_of "$DYNAMIC_CONFIG"); an empty database is allowed for this start only"
}

refuse_without_other_voter() {
  local volume_problem=$1 bootstrap_blocker=$2 adoption_advice=
  if has_snapshot "$data" && ! has_database; then
    refuse "$NOBODY_TO_JOIN" "the transaction logs are lost: $log has none, and there is no other voter to copy the data from." \
      "Nothing was changed. A recovery cannot use this member. Restore its log volume or a backup, recover from a different" \
      "member, or salvage a snapshot; see docs/how-to/disaster-recovery.md."
  fi
  if [[ ${QUORATE_ADOPTED:-} == true && ! -e $START_RECORD ]]; then
    adoption_advice="First check that spec.adopt.subPath is the directory of the volume that contains version-2. "
  fi
  refuse "$NOBODY_TO_JOIN" "$volume_problem, $bootstrap_blocker, and there is no other voter to copy the data from." \
    "Nothing was changed. $adoption_advice$(recovery_advice) If none has, restore the volume of server.$id or a backup."
}

join() {
  local recorded_id=$1 foreign=$2 volume_state=$3 volume_problem=$4 bootstrap_blocker=$5
  if ! grep -v "^server\.$id=" "$membership" | grep -q ':participant;'; then
    refuse_without_other_voter "$volume_problem" "$bootstrap_blocker"
  fi
  confirm_empty_if_asked
  if [[ $volume_state == wiped ]]; then
    report_wipe_once "$volume_problem"
  fi
  wait_until_replacement_serves
  keep_foreign_data_without_quorum "$foreign"
  make_room_for_history
  say "server.$id joins as an observer: $volume_problem, and $bootstrap_blocker"
  if can_resume_join "$recorded_id" "$foreign"; then
    say "keeping the data that was already copied, and rebuilding the dynamic configuration"
    prune_set_aside_folders
    if [[ -e $DYNAMIC_CONFIG.next ]] && ! names_me "$DYNAMIC_CONFIG.next"; then
      rm -f "$DYNAMIC_CONFIG.next"
    fi
  else
    set_aside "$foreign"
    mark_as_not_served
  fi
  forget_marker
  write_identity
  write_record joiner
  write_cluster_uid
  write_history
  joiner_dynamic_config | write_durably "$DYNAMIC_CONFIG"
  say "configuration for joining: servers $(servers_of "$DYNAMIC_CONFIG")"
}

# Reports a wiped disk through the exit code, which Kubernetes records and the operator reads. The four-letter word commands
# of a server that waits for a leader do not show that its disk was wiped.
report_wipe_once() {
  local volume_problem=$1
  if ! grep -q "^server\.$id=.*:participant;" "$membership"; then
    return 0
  fi
  if [[ $(first_word "$QUORATE_MEMBERSHIP_DIR/formed") != true && ! -e $BOOTSTRAPPED_MARKER ]]; then
    return 0
  fi
  if is_late_for_bootstrap; then
    : >"$BOOTSTRAPPED_MARKER" # so that a later wipe is reported
    return
  fi
  if [[ -e $WIPE_REPORTED_MARKER ]]; then
    rm -f "$WIPE_REPORTED_MARKER" # so that a later wipe is reported too
    return
  fi
  : >"$WIPE_REPORTED_MARKER"
  say "server.$id is a voter, but $volume_problem. Nothing was changed. The container restarts and joins as an observer;" \
    "it votes again after it has synced with the leader. Do not restart other members until then."
  exit "$DISK_WIPED"
}

# The other voters of a new ensemble have formed the quorum without this one, whose volume has never had data.
is_late_for_bootstrap() {
  [[ ${QUORATE_BOOTSTRAP:-} == true && -n ${QUORATE_BOOTSTRAP_DIR:-} && $(answer) == true && ! -e $BOOTSTRAPPED_MARKER ]]
}

# A joining member keeps the data that it has copied as long as both of its volumes still have their part. The membership list
# has it as an observer only after a leader has confirmed that it has all data, whatever its earlier role was.
can_resume_join() {
  local recorded_id=$1 foreign=$2
  if [[ $recorded_id != "$id" || -n $foreign ]]; then
    return 1
  fi
  if is_of_another_history; then
    return 1
  fi
  if ! copied_from_this_cluster && ! grep -q "^server\.$id=.*:observer;" "$membership"; then
    return 1
  fi
  if [[ $(recorded_state) != joiner ]] && ! grep -q "^server\.$id=.*:observer;" "$membership"; then
    return 1
  fi
  [[ (-d $data/version-2 && -d $log/version-2) || (! -d $data/version-2 && ! -d $log/version-2) ]]
}

joiner_dynamic_config() {
  local line own_line=
  while IFS= read -r line || [[ -n $line ]]; do
    if [[ $line == "server.$id="* ]]; then
      own_line=${line/:participant;/:observer;}
    else
      printf '%s\n' "$line"
    fi
  done <"$membership"
  printf '%s\n' "${own_line:-server.$id=$own_name:2888:3888:observer;$(unlisted_client_port)}"
}

# ---- configuration and start -----------------------------------------------------------------------------------------

# The operator lists the members whose data differs from that of the majority. A joining member has new data.
check_quarantine() {
  rm -f "$QUARANTINE_MARKER"
  if [[ $(recorded_state) == joiner ]] || ! grep -qs "^$id=" "$QUORATE_MEMBERSHIP_DIR/quarantine"; then
    return 0
  fi
  : >"$QUARANTINE_MARKER"
  say "server.$id is quarantined and rejects all clients, because its data differs from that of the majority"
}

# The superuser's digest is written only to the file. In arguments or the environment, other processes could read it.
write_configuration() {
  local list=$1 digest=$2
  if [[ -O $conf ]]; then
    chmod 700 "$conf"
  fi
  rm -f "$GENERATED_ZOO_CFG.tmp"
  (
    umask 077
    {
      if [[ -e $QUARANTINE_MARKER ]]; then
        grep -v '^observerMasterPort=' "$QUORATE_CONFIG_DIR/zoo.cfg" # no observer may sync from this member
      else
        cat "$QUORATE_CONFIG_DIR/zoo.cfg"
      fi
      printf '\n%s\n' "dataDir=$data"
      if [[ $log != "$data" ]]; then
        printf '%s\n' "dataLogDir=$log"
      fi
      if [[ -n $address ]]; then
        printf '%s\n' "admin.serverAddress=$address" "metricsProvider.httpHost=$address"
      fi
      if [[ -n ${QUORATE_ADMIN_ADDRESS:-} ]]; then
        printf '%s\n' "admin.serverAddress=$QUORATE_ADMIN_ADDRESS"
      fi
      if speaks_tls; then
        tls_configuration
      fi
      client_port_configuration "$list"
      sync_configuration
      access_rules_configuration
      # With a negative number of tokens, the server rejects every session, but still votes and answers four-letter words.
      if [[ -e $QUARANTINE_MARKER ]]; then
        printf '%s\n' connection_throttle_tokens=-1 quorate.quarantined=true
      fi
      printf '%s\n' "DigestAuthenticationProvider.superDigest=$digest"
      printf '%s\n' "dynamicConfigFile=$list" # last line: the previous operator expects it there if an adoption is rolled back
    } | write_atomically "$GENERATED_ZOO_CFG"
  )
  write_atomically "$LOGBACK_COPY" <"$QUORATE_CONFIG_DIR/logback.xml"
}

resolve_addresses() {
  { getent hosts "$1" || true; getent ahosts "$1" || true; } 2>/dev/null | sed 's/[[:space:]].*//' | sort -u | paste -sd' '
}

# If the DNS name still resolved to the previous pod, the server would try to listen on an address that it does not have.
wait_for_own_name() {
  local found next=0
  while true; do
    found=$(resolve_addresses "$own_name")
    if [[ -n $found && (-z $address || " $found " == *" $address "*) ]]; then
      return
    fi
    if ! ((SECONDS * 4 < dns_deadline)); then
      check_domain
    fi
    if ! ((SECONDS < dns_deadline)); then
      refuse "$NAME_UNRESOLVED" "$own_name ${found:+points to $found and }does not resolve to ${address:-any address} after $dns_deadline s." \
        "Check cluster DNS, and that the headless Service ${QUORATE_DOMAIN%%.*} exists with publishNotReadyAddresses."
    fi
    if ((SECONDS >= next)); then
      say "waiting until $own_name resolves to ${address:-an address} (now ${found:-nothing}; $((dns_deadline - SECONDS)) s left)"
      next=$((SECONDS + 10))
    fi
    sleep 0.5
  done
}

configure_and_run_server() {
  local list=$1 digest=$2
  write_identity
  prune_dynamic_configs
  check_quarantine
  if speaks_tls; then
    prepare_certificates
  fi
  prepare_extension
  prepare_authentication
  write_configuration "$list" "$digest"
  # The other members connect to the pod's IPv6 address. If the pod also has an IPv4 address, Java would listen on that one by
  # default.
  if [[ $address == *:* ]]; then
    export SERVER_JVMFLAGS="-Djava.net.preferIPv6Addresses=true ${SERVER_JVMFLAGS:-}"
  fi
  if [[ -n ${QUORATE_ADMIN_ADDRESS:-} ]]; then tell_clients & fi
  prepare_tool_configuration || say "zkServer.sh status will not work, because $QUORATE_RUN_DIR cannot be written"
  relay_from_localhost "$list"
  say "starting ZooKeeper as server.$id"
  export ZOOCFGDIR=$conf
  run_server
}

main() {
  local digest='' recorded_id volume finding foreign='' list
  trap 'command_failed $LINENO' ERR
  trap 'say "stopped before the server was started"; exit 143' TERM INT
  read_environment
  mkdir -p "$LOG_LEVEL_REQUESTS" || true # this early, because the CLI takes a member without it for one of an earlier release
  if [[ -r $QUORATE_SUPERUSER_DIR/digest ]]; then
    digest=$(<"$QUORATE_SUPERUSER_DIR/digest")
  fi
  check_mounts "$digest"
  check_access
  wait_for_current_history
  give_id_to_standalone_volume
  recorded_id=$(first_word "$data/$MYID_NAME")

  for volume in "${volumes[@]}"; do
    finding=$(find_foreign_id "$volume")
    refuse_foreign_data_while_listed "$finding"
    foreign=${finding:-$foreign}
  done
  finding=$(find_foreign_log_layout)
  foreign=${finding:-$foreign}
  # An observer's own data is only a copy, which it can fetch again without leaving the ensemble.
  if ((id < FIRST_OBSERVER_ID)); then
    refuse_foreign_data_while_listed "$foreign"
  fi

  wait_for_own_name
  take_up_backup
  if is_of_another_history; then
    begin_history
  fi
  list=$(newest_complete_list)
  if [[ -n $list ]]; then
    finding=$(find_foreign_name "$list")
    refuse_foreign_data_while_listed "$finding"
    foreign=${finding:-$foreign}
  fi
  start_member "$list" "$recorded_id" "$foreign" "$digest"
}

# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/files.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/dynamic-config.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/client-port.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/set-aside.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/foreign-data.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/bootstrap.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/server.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/auth.sh"
# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/tools.sh"
if [[ -n ${QUORATE_ADMIN_ADDRESS:-} ]]; then
  # shellcheck source-path=SCRIPTDIR
  source "${BASH_SOURCE[0]%/*}/clients.sh"
fi
main

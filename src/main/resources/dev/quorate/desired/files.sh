# shellcheck shell=bash disable=SC2034 # the other scripts use the variables
# Sourced by start.sh and the probes. Declares each file and folder that the scripts keep, one per line. The CLI, restore pods
# and later releases depend on these names.

# start.sh reports a missing variable.
QUORATE_RUN_DIR=${QUORATE_RUN_DIR:-}
readonly data=${QUORATE_DATA_DIR:-}
readonly log=${QUORATE_DATA_LOG_DIR:-$data}
readonly conf=$data/conf

# ---- names whose folder varies ---------------------------------------------------------------------------------------

readonly MYID_NAME=myid # on each volume
readonly INITIALIZE_NAME=initialize # on the volume of the transaction log; allows one start with an empty database
readonly SET_ASIDE_PREFIX=set-aside- # on each volume; followed by a time
readonly USED_BY_NAME=used-by # in a set-aside folder; the recovery that puts this data back
readonly HEAP_DUMP_NAME=last-crash.hprof # in the folder of ZooKeeper's log files

# ---- on the data volume ----------------------------------------------------------------------------------------------

readonly UPLOADED_BACKUP=$data/to-restore
readonly ACCEPTED_BACKUP=$data/taking-up
readonly ACCEPTED_EPOCH=$data/version-2/acceptedEpoch
readonly CURRENT_EPOCH=$data/version-2/currentEpoch
readonly RECOVERY_EPOCH=$data/version-2/recoveryEpoch
readonly START_RECORD=$conf/started-as # the kind of the last start, and the cluster that a joining member copies from
readonly HISTORY_RECORD=$conf/history # the restore or recovery that the data belongs to
readonly NOT_SERVED_MARKER=$conf/not-served-yet
readonly NO_CLIENT_PORTS_MARKER=$conf/no-client-ports
readonly GENERATED_ZOO_CFG=$conf/zoo.cfg
readonly LOGBACK_COPY=$conf/logback.xml
readonly DYNAMIC_CONFIG=$conf/zoo.cfg.dynamic # ZooKeeper's own files add a version or ".next"

# ---- in the run directory, which outlives a container but not its pod ------------------------------------------------

readonly BOOTSTRAPPED_MARKER=$QUORATE_RUN_DIR/quorate-bootstrapped
readonly WIPE_REPORTED_MARKER=$QUORATE_RUN_DIR/quorate-wipe-told
readonly QUARANTINE_MARKER=$QUORATE_RUN_DIR/quorate-quarantined
readonly HISTORY_CHECKED_MARKER=$QUORATE_RUN_DIR/quorate-history-checked
readonly AWAITED_HISTORY=$QUORATE_RUN_DIR/quorate-awaited-history
readonly TLS_ONLY_MARKER=$QUORATE_RUN_DIR/quorate-tls-alone
readonly RELAY_MARKER=$QUORATE_RUN_DIR/quorate-relays-client-port
readonly READY_TIME=$QUORATE_RUN_DIR/quorate-reported-ready # the time of the last successful readiness probe
readonly EXITING_MARKER=$QUORATE_RUN_DIR/quorate-exiting
readonly SNAPSHOT_PROBLEMS=$QUORATE_RUN_DIR/quorate-unreadable-snapshots
readonly EXTENSION_JAR=$QUORATE_RUN_DIR/quorate-extension.jar
readonly LOG_LEVEL_REQUESTS=$QUORATE_RUN_DIR/quorate-log-level
readonly JAAS_COPY=$QUORATE_RUN_DIR/quorate-jaas.conf
readonly TLS_COPIES=$QUORATE_RUN_DIR/quorate-tls
readonly TOOL_CONFIG=$QUORATE_RUN_DIR/quorate-tools

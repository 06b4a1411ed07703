#!/usr/bin/env bash
# The kubelet's probes of a member. Starting a process in a container costs the node much more than querying the member. So
# each probe is one process that repeats a check of probe.sh, and exits when it has a result for the kubelet.
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/files.sh"

record_ready_time() {
  { printf '%s' "$1" >"$READY_TIME"; } 2>/dev/null || true
}

# If this is false, the kubelet is waiting for the result: the member was not ready, or the kubelet has restarted.
recently_reported_ready() {
  local reported_at='' now
  printf -v now '%(%s)T' -1
  if [[ -r $READY_TIME ]]; then
    read -r reported_at <"$READY_TIME" || true
  fi
  [[ $reported_at =~ ^[0-9]+$ ]] && ((now - reported_at <= 5))
}

is_first_readiness_probe() {
  [[ -r $READY_TIME && $(<"$READY_TIME") == never ]]
}

# The kubelet reports a probe that dies with its container as an Unhealthy event without a reason. So the probe of a ready
# member ends when the container has at most three seconds left, which is less than it needs to report a failure.
end_if_container_exits() {
  if [[ ! -e $EXITING_MARKER ]]; then
    return 0
  fi
  record_ready_time "$(printf '%(%s)T' -1)"
  exit 0
}

# 'read' returns more than 128 after its timeout, and 1 when 'sleep' has exited.
# shellcheck disable=SC2329 # poll calls it.
sleep_unless_container_exits() {
  while read -r -t 0.2 || (($? > 128)); do
    end_if_container_exits
  done < <(exec sleep "$1" 2>/dev/null)
}

# From now on, the start script may delete the data that the current data has replaced.
record_that_data_has_served() {
  if [[ -e $NOT_SERVED_MARKER ]]; then
    rm -f "$NOT_SERVED_MARKER" 2>/dev/null || true
  fi
}

run_check() {
  # shellcheck source-path=SCRIPTDIR
  source "${BASH_SOURCE[0]%/*}/probe.sh" "$1"
}

# Runs check $1 every $2 seconds. Succeeds when the check passes after at least $3 seconds. Fails after $4 consecutive
# failures. $5 is the command that waits between two checks.
poll() {
  local check=$1 interval=$2 min_seconds=$3 max_failures=$4 pause=${5:-sleep} failures=0 message
  while true; do
    if message=$(run_check "$check"); then
      failures=0
      if ((SECONDS >= min_seconds)); then
        return 0
      fi
    else
      failures=$((failures + 1))
      if ((failures >= max_failures)); then
        printf '%s\n' "$message"
        exit 1
      fi
    fi
    "$pause" "$interval"
  done
}

case ${1:-} in
  started)
    record_ready_time never
    poll alive 0.2 0 100
    ;;
  alive)
    # The liveness probe runs rarely and exits immediately, because a probe that is still running when its container stops is
    # reported as a failure.
    poll alive 5 0 3
    ;;
  ready)
    if recently_reported_ready; then
      end_if_container_exits
      record_ready_time ''
      poll ready 2 30 3 sleep_unless_container_exits
    elif is_first_readiness_probe; then
      # A new container is not ready anyway, so the time that it needs to join the quorum is no failure.
      record_ready_time ''
      poll ready 0.2 0 100
    else
      poll ready 0.2 0 20
    fi
    record_ready_time "$(printf '%(%s)T' -1)"
    record_that_data_has_served
    ;;
  *)
    printf 'quorate: usage: probe-loop.sh started|alive|ready\n'
    exit 1
    ;;
esac

#!/usr/bin/env bash
# Checks this member with one four-letter word command. 'alive' passes if the process responds at all, with or without a
# quorum, so that a lost quorum never causes a restart. 'ready' passes if the member serves clients. The script changes
# nothing and starts no JVM.
set -euo pipefail

# When probe-loop.sh sources this script, the paths are already declared.
if [[ ${BASH_SOURCE[0]} == "$0" ]]; then
  # shellcheck source-path=SCRIPTDIR
  source "${BASH_SOURCE[0]%/*}/files.sh"
fi

readonly TIMEOUT_SECONDS=4

fail() {
  printf 'quorate: %s\n' "$*"
  exit 1
}

# Passes the response to the function $2. Capturing it instead would cost a process for each check.
send_four_letter_word() {
  local host=${POD_IP:-$POD_NAME.$QUORATE_DOMAIN} line answer
  { exec 3<>"/dev/tcp/$host/$QUORATE_CLIENT_PORT"; } 2>/dev/null || fail "not $check: nothing listens on $host port $QUORATE_CLIENT_PORT"
  printf '%s' "$1" >&3
  line=
  exec 2>/dev/null # a broken connection only ends the response; it is not an error of this script
  answer=
  while IFS= read -r -t "$TIMEOUT_SECONDS" -u 3 line || [[ -n $line ]]; do
    answer+=$line$'\n'
  done
  "$2" "$answer"
}

check_ruok_answer() {
  local answer=$1
  if [[ $answer != imok* ]]; then
    fail "not alive: the response to ruok was '${answer%$'\n'}'"
  fi
}

check_srvr_answer() {
  local answer=$1
  if [[ $answer == *"Mode: read-only"* ]]; then
    fail "not ready: the member has no quorum and is in read-only mode"
  fi
  if [[ $'\n'$answer != *$'\n'"Mode: "* ]]; then
    fail "not ready: the response to srvr was '${answer%$'\n'}'"
  fi
}

# Clients cannot use up the connections of the admin server. Any response counts, because the response is an error while there
# is no quorum.
admin_server_responds() {
  local host=${QUORATE_ADMIN_ADDRESS:-${POD_IP:-$POD_NAME.$QUORATE_DOMAIN}} line=
  { exec 4<>"/dev/tcp/$host/8080"; } 2>/dev/null || return 1
  printf 'GET /commands/%s HTTP/1.0\r\n\r\n' "$1" >&4 || return 1
  IFS= read -r -t "$2" -u 4 line && [[ $line == HTTP/* ]]
}

# Bash does not support TLS, so a member without a plaintext port is also checked for readiness through its admin server.
check_ready_over_http() {
  local text=
  if ! admin_server_responds isro "$TIMEOUT_SECONDS"; then
    fail "not ready: the member has no plaintext port, and its admin server does not respond"
  fi
  IFS= read -r -d '' -t "$TIMEOUT_SECONDS" -u 4 text 2>/dev/null || true
  if [[ $text == *'"read_only" : true'* ]]; then
    fail "not ready: the member has no quorum and is in read-only mode"
  fi
  if [[ $text != *'"read_only" : false'* ]]; then
    fail "not ready: the admin server reports that the member is not serving requests"
  fi
}

# A manual reconfig can tell the server to listen on all addresses. It cannot do so while the relay on localhost has the port,
# and it does not try again. After a restart, the relay leaves the port to the server.
has_lost_client_port() {
  if [[ ! -e $RELAY_MARKER ]]; then
    return 1
  fi
  grep -qsE "=$POD_NAME\.$QUORATE_DOMAIN:[^;]*;(0\.0\.0\.0|\[[0:]+\]):$QUORATE_CLIENT_PORT(;|$)" \
    "$(sed -n 's/^dynamicConfigFile=//p' "$GENERATED_ZOO_CFG")"
}

check=${1:-}
case $check in
  alive)
    if has_lost_client_port; then
      fail "not alive: a reconfiguration moved the client port to all addresses, which needs a restart"
    fi
    if admin_server_responds ruok 1; then
      exit 0
    fi
    send_four_letter_word ruok check_ruok_answer
    ;;
  ready)
    if [[ -e $QUARANTINE_MARKER ]]; then
      fail "not ready: the member is quarantined because of divergent data"
    fi
    if [[ -e $TLS_ONLY_MARKER ]]; then
      check_ready_over_http
      exit
    fi
    send_four_letter_word srvr check_srvr_answer
    ;;
  *)
    fail "usage: probe.sh alive|ready"
    ;;
esac

# shellcheck shell=bash
# Sourced by start.sh if the admin server is reachable only from this pod. Only the admin server knows which clients are
# connected, so this script logs them. The operator reads the log to report clients that do not reconnect after an
# interruption.

readonly MAX_ADDRESSES=300 REPEAT_SECONDS=240

# Prints the client address of each session, one per line. A connection that has no session yet has the session id 0.
list_session_addresses() {
  { exec 5<>"/dev/tcp/$QUORATE_ADMIN_ADDRESS/8080"; } 2>/dev/null || return 1
  printf 'GET /commands/connections HTTP/1.0\r\n\r\n' >&5
  timeout 5 sed -nE '
    /"remote_socket_address"/ { s/.*: "([^"]*\/)?\[?([^]"]*)\]?:[0-9]+".*/\2/; h; }
    /"session_id" : [^0]/ { g; p; }
    /"secure_connections"/ s/.*/complete/p' <&5
}

count_sessions_by_address() {
  local client is_complete_response='' entries=()
  local -A sessions=()
  while read -r client; do
    if [[ $client == complete ]]; then
      is_complete_response=yes
      continue
    fi
    sessions[$client]=$((${sessions[$client]:-0} + 1))
  done < <(list_session_addresses)
  if [[ -z $is_complete_response ]]; then
    return 1
  fi
  for client in "${!sessions[@]}"; do
    entries+=("$client=${sessions[$client]}")
  done
  if ((${#entries[@]} > MAX_ADDRESSES)); then
    entries=("more than $MAX_ADDRESSES")
  fi
  printf '%s' "${entries[*]:-none}"
}

# Logs the clients when they change, and repeats the line periodically for an operator that has just started.
tell_clients() {
  local clients last_logged=none logged_at=0
  trap - ERR TERM INT
  while sleep 10 && kill -0 $$ 2>/dev/null; do
    clients=$(count_sessions_by_address) || continue
    if [[ $clients != "$last_logged" ]] || { [[ $clients != none ]] && ((SECONDS - logged_at >= REPEAT_SECONDS)); }; then
      say "sessions by address: $clients"
      last_logged=$clients logged_at=$SECONDS
    fi
  done
}

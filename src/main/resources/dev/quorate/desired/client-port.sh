# shellcheck shell=bash
# Sourced by start.sh.

declare id address own_name membership # set by start.sh

# A server opens the plaintext client port from its line in the dynamic configuration. If the lines have no client port,
# zoo.cfg sets one as long as the server accepts plaintext sessions. In the membership list, a line without a client port ends
# with a semicolon. ZooKeeper omits that semicolon.

# In any other ensemble, a line without a client port means that the file is truncated. The volume also records that such
# lines are valid, because the membership list may have been lost and rebuilt from a guess.
may_lack_client_ports() {
  [[ -e $NO_CLIENT_PORTS_MARKER ]] || grep -aqs ';$' "$membership"
}

# A member that is not configured yet gets a client port only if the other members have one. ZooKeeper would stop the server
# if a later reconfiguration removed the port from its line.
unlisted_client_port() {
  if ! grep -q "\.$QUORATE_DOMAIN:.*;$" "$membership"; then
    printf '%s' "$own_name:$QUORATE_CLIENT_PORT"
  fi
}

refuses_plaintext() {
  grep -q '^enforce\.auth\.schemes=x509$' "$QUORATE_CONFIG_DIR/zoo.cfg"
}

# Prints the client port settings for zoo.cfg. Without a plaintext port, it creates a marker file that the probes check.
client_port_configuration() {
  local list=$1
  if [[ -e $TLS_ONLY_MARKER ]]; then
    rm "$TLS_ONLY_MARKER"
  fi
  # The lines may belong to the source ensemble of a migration. They leave the membership list before they leave the dynamic
  # configuration on this volume.
  if [[ ! -e $NO_CLIENT_PORTS_MARKER ]] && grep -qxE "server\.[0-9]+=[^;]*;?" "$list"; then
    write_durably "$NO_CLIENT_PORTS_MARKER" </dev/null
  fi
  if ! grep -qxE "server\.$id=[^;]*;?" "$list"; then
    return 0
  fi
  if refuses_plaintext; then
    : >"$TLS_ONLY_MARKER"
  else
    printf '%s\n' "clientPort=$QUORATE_CLIENT_PORT" "clientPortAddress=${address:-$own_name}"
  fi
}

# shellcheck shell=bash
# Sourced by start.sh. Makes kubectl port-forward, sidecars and the image's own scripts work (decision 60).

declare address membership # set by start.sh

# The container's ZOOCFGDIR names this folder, so that zkServer.sh status and zkCli.sh work through kubectl exec. Their JVMs
# share the server's memory limit and ports, so they must not get the server's heap and agents.
prepare_tool_configuration() {
  mkdir -p "$TOOL_CONFIG"
  ln -sf "$GENERATED_ZOO_CFG" "$TOOL_CONFIG/zoo.cfg"
  printf '%s\n' 'SERVER_JVMFLAGS=' 'ZK_SERVER_HEAP=64' 'ZK_CLIENT_HEAP=64' >"$TOOL_CONFIG/zookeeper-env.sh"
  printf '%s\n' '<configuration>' \
    '<appender name="stderr" class="ch.qos.logback.core.ConsoleAppender"><target>System.err</target>' \
    '<encoder><pattern>%level %msg%n</pattern></encoder></appender>' \
    '<root level="WARN"><appender-ref ref="stderr"/></root>' '</configuration>' >"$TOOL_CONFIG/logback.xml"
}

# The members of an adopted ensemble may listen on all addresses, now or after they have joined. A server cannot do that while
# the relay has its port.
may_listen_on_all_addresses() {
  local list=$1
  grep -qE "\.$QUORATE_DOMAIN:[^;]*;((0\.0\.0\.0|\[[0:]+\]):)?[0-9]+(;|$)" "$list" "$membership"
}

# Prints the ports that the server opens on the pod's address for clients and monitoring, one per line.
list_ports_to_relay() {
  local list=$1
  if [[ ! -e $TLS_ONLY_MARKER ]] && ! may_listen_on_all_addresses "$list"; then
    printf '%s\n' "$QUORATE_CLIENT_PORT"
  fi
  if [[ -z ${QUORATE_ADMIN_ADDRESS:-} ]]; then
    printf '%s\n' 8080
  fi
  sed -nE 's/^(secureClientPort|metricsProvider\.https?Port)=([0-9]+)$/\2/p' "$GENERATED_ZOO_CFG" | sort -u
}

relay_from_localhost() {
  local list=$1 ports
  rm -f "$RELAY_MARKER"
  if [[ -z $address || $address == 127.* ]]; then
    return 0
  fi
  if ! command -v perl >/dev/null; then
    say "the image has no perl, so the server is not reachable on localhost or through kubectl port-forward"
    return
  fi
  mapfile -t ports < <(list_ports_to_relay "$list")
  if [[ " ${ports[*]} " == *" $QUORATE_CLIENT_PORT "* ]]; then
    : >"$RELAY_MARKER" || true # for probe.sh
  fi
  LC_ALL=C perl "${BASH_SOURCE[0]%/*}/relay.pl" "$address" "${ports[@]}" &
}

# shellcheck shell=bash disable=SC2154 # start.sh sets the variables
# Sourced by start.sh. Makes kubectl port-forward, sidecars and the image's own scripts work (decision 60).

# The container's ZOOCFGDIR names this folder, so that zkServer.sh status and zkCli.sh work through kubectl exec. Their JVMs
# share the server's memory limit and ports, so they must not get the server's heap and agents.
prepare_tool_configuration() {
  local folder=$QUORATE_RUN_DIR/quorate-tools
  mkdir -p "$folder"
  ln -sf "$conf/zoo.cfg" "$folder/zoo.cfg"
  printf '%s\n' 'SERVER_JVMFLAGS=' 'ZK_SERVER_HEAP=64' 'ZK_CLIENT_HEAP=64' >"$folder/zookeeper-env.sh"
  printf '%s\n' '<configuration>' \
    '<appender name="stderr" class="ch.qos.logback.core.ConsoleAppender"><target>System.err</target>' \
    '<encoder><pattern>%level %msg%n</pattern></encoder></appender>' \
    '<root level="WARN"><appender-ref ref="stderr"/></root>' '</configuration>' >"$folder/logback.xml"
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
  if [[ ! -e $QUORATE_RUN_DIR/quorate-tls-alone ]] && ! may_listen_on_all_addresses "$list"; then
    printf '%s\n' "$QUORATE_CLIENT_PORT"
  fi
  if [[ -z ${QUORATE_ADMIN_ADDRESS:-} ]]; then
    printf '%s\n' 8080
  fi
  sed -nE 's/^(secureClientPort|metricsProvider\.https?Port)=([0-9]+)$/\2/p' "$conf/zoo.cfg" | sort -u
}

relay_from_localhost() {
  local list=$1 ports marker=$QUORATE_RUN_DIR/quorate-relays-client-port
  rm -f "$marker"
  if [[ -z $address || $address == 127.* ]]; then
    return 0
  fi
  if ! command -v perl >/dev/null; then
    say "the image has no perl, so the server is not reachable on localhost or through kubectl port-forward"
    return
  fi
  mapfile -t ports < <(list_ports_to_relay "$list")
  if [[ " ${ports[*]} " == *" $QUORATE_CLIENT_PORT "* ]]; then
    : >"$marker" || true # for probe.sh
  fi
  LC_ALL=C perl "${BASH_SOURCE[0]%/*}/relay.pl" "$address" "${ports[@]}" &
}

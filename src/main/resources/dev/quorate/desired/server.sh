# shellcheck shell=bash
# Sourced by start.sh: how the server runs, and how it ends (decision 54).

# ZooKeeper writes nothing when it is told to stop, but for a line of its audit log. Agents and recordings may.
works_at_exit() {
  local options="${SERVER_JVMFLAGS:-} ${JVMFLAGS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}"
  local work='-javaagent|-agent|-Xrun|FlightRecord|AtExit|audit\.enable'
  [[ $options =~ $work ]] || grep -qi '^audit\.enable=true' "$QUORATE_CONFIG_DIR/zoo.cfg"
}

# After SIGTERM a JVM stands still for 300 ms with its connections open, and nobody elects another leader meanwhile.
# Process 1 cannot be killed from inside, so the server is a child of this script.
run_server() {
  ! works_at_exit || exec zkServer.sh start-foreground
  local server code dumped
  trap '{ kill -KILL $(jobs -p) || true; wait; } 2>/dev/null; exit 143' TERM INT HUP
  # zkServer.sh would have it killed when the heap is full, and the exit code would no longer tell why.
  SERVER_JVMFLAGS="-XX:OnOutOfMemoryError:= ${SERVER_JVMFLAGS:-}" zkServer.sh start-foreground &
  server=$!
  trap 'dumped=yes; kill -QUIT "$server" || true' QUIT
  while true; do
    code=0 dumped=
    wait "$server" 2>/dev/null || code=$?
    [[ -n $dumped ]] || exit "$code"
  done
}

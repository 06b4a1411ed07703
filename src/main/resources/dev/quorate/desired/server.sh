# shellcheck shell=bash disable=SC2154 # start.sh sets the variables
# Sourced by start.sh: how the server runs, and how it ends (decision 54).

# ZooKeeper writes nothing when it is told to stop, but for a line of its audit log. Agents and recordings may.
works_at_exit() {
  local options="${SERVER_JVMFLAGS:-} ${JVMFLAGS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}"
  local work='-javaagent|-agent|-Xrun|FlightRecord|AtExit|audit\.enable'
  [[ $options =~ $work ]] || grep -qi '^audit\.enable=true' "$QUORATE_CONFIG_DIR/zoo.cfg"
}

# Nobody else listens there.
leads() {
  { exec 6<>"/dev/tcp/$address/2888"; } 2>/dev/null
}

# The pod's address goes with this script. Until then it refuses clients, and they try the next member at once; afterwards
# nothing answers, and they wait for a large part of their session. When a leader goes, all of them look for a member.
stop_server() {
  local seconds=1
  ! leads || seconds=3
  # shellcheck disable=SC2046 # one word for each process
  { kill "-$1" $(jobs -p) || true; wait; } 2>/dev/null
  sleep "$seconds"
  exit 143
}

# The termination message has only the end of the log, and ZooKeeper logs this reason earlier. logback.xml names the file.
repeat_snapshot_problem() {
  local line
  if line=$(grep -s -m 1 '^problem reading snap file' "$QUORATE_RUN_DIR/quorate-unreadable-snapshots"); then
    say "$line"
  fi
}

# After SIGTERM a JVM stands still for 300 ms with its connections open, and nobody elects another leader meanwhile.
# Process 1 cannot be killed from inside, so the server is a child of this script.
run_server() {
  local server code dumped signal=KILL
  ! works_at_exit || signal=TERM
  trap 'stop_server "$signal"' TERM INT HUP
  # zkServer.sh would have it killed when the heap is full, and the exit code would no longer tell why.
  SERVER_JVMFLAGS="-XX:OnOutOfMemoryError:= ${SERVER_JVMFLAGS:-}" zkServer.sh start-foreground &
  server=$!
  trap 'dumped=yes; kill -QUIT "$server" || true' QUIT
  while true; do
    code=0 dumped=
    wait "$server" 2>/dev/null || code=$?
    [[ -n $dumped ]] || break
  done
  ((code != 1)) || repeat_snapshot_problem
  exit "$code"
}

#!/usr/bin/env bash
# Starts ZooKeeper from the jars in ../lib. It is installed under the names of the two scripts that pods and tests call, and
# supports the arguments and variables that they use:
#
#   zkServer.sh [--config FOLDER] start-foreground [FILE]
#   zkCli.sh [ARGUMENT...]
#
# The end-to-end tests run ZooKeeper's real scripts.
set -eu
home=$(cd "$(dirname "$0")/.." && pwd)
config=${ZOOCFGDIR:-$home/conf}
if [[ ${1:-} == --config ]]; then
  config=$2
  shift 2
fi
printf -v jars '%s:' "$home"/lib/*.jar
java=("${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$jars$config${CLASSPATH:+:$CLASSPATH}" "-Dzookeeper.log.dir=${ZOO_LOG_DIR:-$home/logs}")

if [[ ${0##*/} == zkCli.sh ]]; then
  read -rd '' -a flags <<<"-Xmx${ZK_CLIENT_HEAP:-256}m ${CLIENT_JVMFLAGS:-} ${JVMFLAGS:-}" || true
  exec "${java[@]}" "${flags[@]}" org.apache.zookeeper.ZooKeeperMain "$@"
fi

if [[ ${1:-} != start-foreground ]]; then
  echo "The local cluster's ${0##*/} supports only start-foreground." >&2
  exit 2
fi
file=${2:-zoo.cfg}
[[ $file == */* ]] || file=$config/$file
echo "Using config: $file" >&2
# ZooKeeper's real zkServer.sh sets these two options, so the members' JVM options must work together with them here, too.
java+=(-XX:+HeapDumpOnOutOfMemoryError '-XX:OnOutOfMemoryError=kill -9 %p')
read -rd '' -a flags <<<"-Xmx${ZK_SERVER_HEAP:-1000}m ${SERVER_JVMFLAGS:-} ${JVMFLAGS:-}" || true
exec "${java[@]}" "${flags[@]}" org.apache.zookeeper.server.quorum.QuorumPeerMain "$file"

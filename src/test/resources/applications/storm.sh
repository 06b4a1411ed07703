# shellcheck shell=bash
# The programs of StormApplication.
export STORM_CONF_DIR=$WORK

storm() { # JVM options, class
  "$JAVA_HOME/bin/java" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dlog4j2.level=INFO \
    -Dstorm.home="$PROGRAM" -Dstorm.log.dir="$WORK/logs" -cp "$WORK:$WORK/topology.jar:$PROGRAM/lib/*" "$@"
}

configure() {
  cat >storm.yaml <<EOF
storm.local.hostname: 127.0.0.1
nimbus.seeds: [127.0.0.1]
nimbus.thrift.port: 16621
topology.min.replication.count: 2
topology.max.replication.wait.time.sec: -1
nimbus.code.sync.freq.secs: 5
# By default, a new leader waits ten minutes for a Supervisor that died together with the old one.
supervisor.worker.heartbeats.max.timeout.secs: 30
worker.childopts: -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
topology.spout.wait.progressive.level3.sleep.millis: 50
topology.bolt.wait.progressive.level3.sleep.millis: 50
topology.bolt.wait.progressive.level2.count: 0
EOF
  sh -c "$PRINT_ZOOKEEPER_SETTINGS" >>"$STORM_CONF_DIR/storm.yaml"
  "$JAVA_HOME/bin/javac" -proc:none -cp "$PROGRAM/lib/*" -d classes "$SCRIPTS/NumberTopology.java"
  "$JAVA_HOME/bin/jar" cf topology.jar -C classes .
}

# Storm tells the instances apart by their host names.
nimbus() { # instance
  local folder=$WORK/nimbus-$1 address=storm.local.hostname=127.0.0.$1,nimbus.thrift.port=1662$1
  storm -Dstorm.options="$address,storm.local.dir=$folder,storm.metricstore.rocksdb.location=$folder/metrics" \
    org.apache.storm.daemon.nimbus.Nimbus
}

supervisor() { # name, the Nimbus instance that it contacts first
  storm -Dstorm.options="nimbus.thrift.port=1662$2,storm.local.dir=$WORK/supervisor-$1" org.apache.storm.daemon.supervisor.Supervisor
}

submit() {
  storm -Dstorm.jar=topology.jar NumberTopology
}

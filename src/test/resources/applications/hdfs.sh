# shellcheck shell=bash
# The programs of HdfsApplication.

hadoop() { # JVM options, class, arguments
  "$JAVA_HOME/bin/java" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --add-opens=java.base/java.lang=ALL-UNNAMED \
    -Dhadoop.log.dir="$WORK" -cp "$WORK:$SCRIPTS:$PROGRAM/*" "$@"
}

format() {
  mkdir -p webapps/{hdfs,datanode,static} # the HTTP servers need these folders, which the jars lack
  printf '%s' "${core_site_xml:?}" >core-site.xml
  {
    echo '<configuration>'
    # shellcheck disable=SC2016 # Hadoop replaces ${instance}
    printf '<property><name>%s</name><value>%s</value></property>\n' \
      fs.defaultFS hdfs://files dfs.nameservices files dfs.nameservice.id files dfs.replication 1 \
      hadoop.tmp.dir "$WORK"'/data-${instance}' dfs.namenode.shared.edits.dir "file://$WORK/edits" \
      dfs.ha.namenodes.files nn1,nn2 dfs.ha.namenode.id 'nn${instance}' dfs.ha.zkfc.port '1801${instance}' \
      dfs.namenode.rpc-address.files.nn1 127.0.0.1:18021 dfs.namenode.http-address.files.nn1 127.0.0.1:19871 \
      dfs.namenode.rpc-address.files.nn2 127.0.0.1:18022 dfs.namenode.http-address.files.nn2 127.0.0.1:19872 \
      dfs.ha.automatic-failover.enabled true dfs.ha.fencing.methods 'shell(true)' \
      dfs.datanode.hostname 127.0.0.1 dfs.permissions.enabled false \
      dfs.client.failover.proxy.provider.files org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
    echo '</configuration>'
  } >hdfs-site.xml
  namenode 1 -format -nonInteractive
  cp -r data-1 data-2
  zkfc 1 -formatZK -nonInteractive
}

namenode() { # instance, arguments
  hadoop -Dinstance="$1" org.apache.hadoop.hdfs.server.namenode.NameNode "${@:2}"
}

zkfc() { # instance, arguments
  hadoop -Dinstance="$1" org.apache.hadoop.hdfs.tools.DFSZKFailoverController "${@:2}"
}

datanode() {
  hadoop -Dinstance=0 org.apache.hadoop.hdfs.server.datanode.DataNode
}

state() { # instance
  curl -sf -m 10 "http://127.0.0.1:1987$1/jmx?get=Hadoop:service=NameNode,name=NameNodeStatus::State"
}

client() {
  for n in {1..5000}; do
    for port in 19871 19872; do
      curl -sSfL -m 30 -X PUT --data-binary "$n"$'\n' "http://127.0.0.1:$port/webhdfs/v1/work/$n?op=CREATE" &&
        echo "$n" >>acknowledged && break
    done
    sleep 0.5
  done
}

stored() {
  local files
  mapfile -t files < <(sed 's|^|hdfs://files/work/|' acknowledged)
  hadoop -Dinstance=0 org.apache.hadoop.fs.FsShell -cat "${files[@]}"
}

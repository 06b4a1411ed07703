# pasted from a zoo.cfg: each line repeats the operator's value or ZooKeeper's default
# api server: accepted
# operator: accepted
# warning: SpecWarning spec.config.4lw.commands.whitelist: "*" enables all commands except crst and srst, which reset counters, stmk, which changes the logging, and wchc and wchp, which can stall a large server; list the commands that you need
# warning: SpecWarning spec.config.autopurge.snapRetainCount: has no effect, because ZooKeeper keeps at least 3 snapshots; remove the key
# warning: SpecWarning spec.config.db.autocreate: is ignored, because the operator manages this setting and may use a different value; remove the key
# warning: SpecWarning spec.config.standaloneEnabled: is ignored, because the operator manages this setting and may use a different value; remove the key
# warning: SpecWarning spec.config.zookeeper.snapCount: is ignored, because ZooKeeper adds the "zookeeper." prefix itself; remove the key or its prefix
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    4lw.commands.whitelist: "*"
    autopurge.snapRetainCount: 2
    clientPort: 2181
    dataDir: /data
    db.autocreate: true
    maxSessionTimeout: -1
    minSessionTimeout: -1
    reconfigEnabled: true
    skipACL: "no"
    sslQuorum: true
    standaloneEnabled: true
    tcpKeepAlive: "True"
    zookeeper.snapCount: 100000
  jvm: {options: ["-Dfile.encoding=UTF-8"]}
  tls: {clients: Required}
  storage: {data: {size: 10Gi}}

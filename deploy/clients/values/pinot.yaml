# Values for the Helm chart of Pinot 1.5.1. They require the objects in ../pinot.yaml. The chart was rendered with
# `helm template`, but not installed.
zookeeper:
  enabled: false
  # The chart cannot read this from a Secret. The chroot is /<namespace>/<name of the ZookeeperZnode>.
  urlOverride: zk-member-0:2281,zk-member-1:2281,zk-member-2:2281/default/pinot
controller: &zookeeper-client
  envFrom:
    - configMapRef: {name: pinot-zookeeper-options}
  persistence:
    extraVolumes:
      - name: zookeeper
        secret: {secretName: pinot-zookeeper}
    extraVolumeMounts:
      - {name: zookeeper, mountPath: /zookeeper-tls, readOnly: true}
broker: *zookeeper-client
server: *zookeeper-client
minion: *zookeeper-client
minionStateless: *zookeeper-client

# Values for the Bitnami Helm chart of Kafka 3. They require the ZookeeperUser and the ZookeeperZnode in ../kafka.yaml.
kraft: {enabled: false}
controller: {replicaCount: 0}
broker: {replicaCount: 3}
externalZookeeper:
  servers: ["${secret:/zookeeper-tls:connectString}"] # Kafka reads the hosts and the chroot from this file
extraConfig: |
  config.providers=secret
  config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
  zookeeper.ssl.client.enable=true
  zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
  zookeeper.ssl.keystore.location=/zookeeper-tls/client.pem
  zookeeper.ssl.truststore.location=/zookeeper-tls/ca.p12
  zookeeper.set.acl=true
extraVolumes:
  - name: zookeeper
    secret: {secretName: kafka-zookeeper}
extraVolumeMounts:
  - {name: zookeeper, mountPath: /zookeeper-tls, readOnly: true}

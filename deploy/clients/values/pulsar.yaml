# Values for Pulsar's Helm chart 4.7. Untested: they were only rendered with `helm template`. Pulsar connects in plaintext and
# without credentials, so give it a dedicated ensemble. With `metadataPrefix`, create a ZookeeperZnode with that path and no
# owner, and insert the path after each `:2181` in this file.
#
# With an external ZooKeeper, the chart's Job pulsar-pulsar-init gets no script, so it cannot succeed. For a new installation,
# delete that Job, and initialize the metadata yourself. The names are for the release `pulsar` in `default`:
#
#   kubectl exec pulsar-toolset-0 -- bin/pulsar initialize-cluster-metadata --cluster pulsar \
#     --metadata-store zk:zk-client:2181 --configuration-store zk:zk-client:2181 \
#     --web-service-url http://pulsar-broker.default.svc.cluster.local:8080/ \
#     --broker-service-url pulsar://pulsar-broker.default.svc.cluster.local:6650/
components:
  zookeeper: false
# The chart ignores pulsar_metadata.userProvidedZookeepers, so each component needs the address.
broker:
  configData:
    metadataStoreUrl: zk:zk-client:2181
    bookkeeperMetadataServiceUri: &ledgers zk+hierarchical://zk-client:2181/ledgers
bookkeeper:
  configData: {metadataServiceUri: *ledgers}
autorecovery:
  configData: {metadataServiceUri: *ledgers}
toolset:
  configData: {metadataServiceUri: *ledgers}

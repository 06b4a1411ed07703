# The fields that Solr's operator writes for a SolrCloud with a long name and one small, persistent member.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: catalog-of-the-european-shops-solrcloud-zookeeper, namespace: default}
spec:
  replicas: 1
  image: {repository: pravega/zookeeper, tag: 0.2.14, pullPolicy: IfNotPresent}
  labels: {technology: zookeeper, app: catalog-of-the-european-shops-solrcloud-zookeeper, app.kubernetes.io/managed-by: Helm}
  ports:
    - {name: client, containerPort: 2181}
    - {name: quorum, containerPort: 2888}
    - {name: leader-election, containerPort: 3888}
    - {name: metrics, containerPort: 7000}
    - {name: admin-server, containerPort: 8080}
  adminServerService: {}
  clientService: {}
  headlessService: {}
  pod:
    env: [{name: ZK_SERVER_HEAP, value: "96"}, {name: SERVER_JVMFLAGS, value: "-Djute.maxbuffer=4194304"}]
    resources: {}
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
  storageType: persistence
  persistence: {reclaimPolicy: Delete, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  config: {tickTime: 2000, initLimit: 10, syncLimit: 2, snapCount: 10000, maxClientCnxns: 60, autoPurgeSnapRetainCount: 3}
  probes: {readinessProbe: {periodSeconds: 10}}
  maxUnavailableReplicas: 1

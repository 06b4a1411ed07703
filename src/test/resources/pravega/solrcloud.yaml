# A small SolrCloud whose ZooKeeper is provided through pravega's API. Solr protects its znodes with ACLs.
apiVersion: v1
kind: Secret
metadata: {name: shop-zookeeper-login}
stringData: {username: solr, password: only-for-tests}
---
apiVersion: solr.apache.org/v1beta1
kind: SolrCloud
metadata: {name: shop}
spec:
  replicas: 2
  solrOpts: -DwaitForZk=600 # Solr starts together with ZooKeeper
  solrImage: {tag: 9.10.1}
  busyBoxImage: {repository: library/solr, tag: 9.10.1} # it only needs sh and cp
  dataStorage:
    persistent: {reclaimPolicy: Delete, pvcTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}
  customSolrKubeOptions:
    podOptions: {startupProbe: {periodSeconds: 5, failureThreshold: 120}}
  zookeeperRef:
    provided:
      replicas: 3
      acl: {secret: shop-zookeeper-login, usernameKey: username, passwordKey: password}
      probes: # pravega's first server waits 42 s for DNS, and the default liveness probe would kill it while the second one joins
        livenessProbe: {initialDelaySeconds: 120, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6, successThreshold: 1}
      zookeeperPodPolicy:
        env: [{name: SERVER_JVMFLAGS, value: "-XX:TieredStopAtLevel=1"}]
      persistence: {reclaimPolicy: Delete, spec: {resources: {requests: {storage: 1Gi}}}}

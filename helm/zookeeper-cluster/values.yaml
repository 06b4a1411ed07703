# -- Name of the ZookeeperCluster; empty means the release's. Clients connect to <name>-client:2181.
nameOverride: ""
# -- Labels on every object of the release.
commonLabels: {}
# -- Annotations on every object of the release, except extraObjects.
commonAnnotations: {}
# -- Annotations of the ZookeeperCluster.
annotations: {}
# -- Keeps the ensemble and every other object of the release when it is uninstalled or Argo CD prunes.
keep: false
# -- Stops helm uninstall and helm upgrade before they change anything, if they would delete a protected object. Helm needs
# permission to create and delete ConfigMaps, to get NetworkPolicies, and to list users, znodes and backup schedules.
deletionChecks: true

# -- What the ensemble shall be: exactly the spec of a ZookeeperCluster, where every field is explained by
# kubectl explain zkc.spec --recursive.
spec:
  replicas: 3
  storage:
    data:
      size: 10Gi

# -- Applications that log in, by name: each the spec of a ZookeeperUser without clusterRef, for example {type: Certificate}.
users: {}
# -- Their paths, by name: each the spec of a ZookeeperZnode without clusterRef, for example {owner: orders}.
znodes: {}
# -- Backups, by name: each the spec of a ZookeeperBackupSchedule without clusterRef, for example
# {schedule: "0 1 * * *", storage: {s3: {bucket: backups, secretName: store}}}.
backups: {}

networkPolicy:
  # -- Lets in members, clients, monitoring and the operator, and nobody else.
  enabled: false
  # -- Who may connect as a client, as NetworkPolicy peers; empty means every pod of the namespace, and of those in
  # spec.applications.
  clients: []
  # -- Who may scrape metrics, as NetworkPolicy peers; empty means nobody.
  monitoring: []
  # -- Where else members' calls come from, as NetworkPolicy peers: the addresses of nodes, where kube-proxy masquerades
  # every call to a Service.
  members: []
  # -- Namespace in which the operator runs. The release's namespace is admitted too, and so is, after helm upgrade, the
  # namespace of the operator in the ensemble's status.
  operatorNamespace: quorate-system
  # -- The operator, as a NetworkPolicy peer. An empty namespaceSelector means the namespaces described for operatorNamespace.
  operator:
    namespaceSelector: {}
    podSelector:
      matchLabels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/component: operator

podMonitor:
  # -- Makes a PodMonitor of the Prometheus operator for the members' own metrics.
  enabled: false
  # -- Its labels.
  labels: {}
  # -- How often it scrapes.
  interval: 30s
  # -- How long a scrape may take.
  scrapeTimeout: 10s
  # -- Whether it checks the certificates of members with spec.tls.metrics. They show the one that they started with, which
  # is valid for four months or more.
  checkCertificates: false
  # -- Relabelings of targets.
  relabelings: []
  # -- Relabelings of samples.
  metricRelabelings: []

test:
  # -- helm test makes a pod that creates, reads and deletes an ephemeral node, also as each of the users with a path.
  enabled: true
  # -- Its image; empty means the members'.
  image: ""
  # -- Seconds that it waits for a connection.
  timeoutSeconds: 60
  # -- Labels of its pod. Helm waits for the end of all containers, so keep out those of a mesh that never end: for example
  # sidecar.istio.io/inject: "false".
  podLabels: {}
  # -- Annotations of its pod, for example linkerd.io/inject: disabled.
  podAnnotations: {}
  # -- Requests and limits of its pod.
  resources:
    requests:
      cpu: 50m
      memory: 128Mi
    limits:
      memory: 256Mi

# -- Whether this is OpenShift, which gives pods their users; null: Helm asks the cluster. Only for the pod of helm test: the
# operator decides for members.
openshift: null

# -- Further objects of the release; values are templates.
extraObjects: []

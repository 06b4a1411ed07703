# -- Instead of the chart's name in the names of objects.
nameOverride: ""
# -- Instead of release and chart name in the names of objects.
fullnameOverride: ""
# -- Labels on every object.
commonLabels: {}
# -- Annotations on every object, except extraObjects.
commonAnnotations: {}

crds:
  # -- Installs and upgrades the definitions of ZookeeperCluster and the resources beside it.
  enabled: true
  # -- Keeps the CRDs when the release is uninstalled or Argo CD prunes. Deleting them deletes every ensemble of the
  # Kubernetes cluster.
  keep: true
  # -- Annotations of the CRDs, for example an Argo CD sync wave.
  annotations: {}
  # -- Lets kubectl apply warn of keys in spec.config that no ZooKeeper knows, and refuse wrong values of the operator's
  # annotations. Needs the right to make a ValidatingAdmissionPolicy.
  warnings: false
  protection:
    # -- Rejects the deletion of an ensemble that has data, of the objects that belong to it, and of the CRDs, until an
    # annotation allows it. Requires permission to create a ValidatingAdmissionPolicy.
    enabled: true
    # -- Users who need no annotation: those that prune what has been taken out of Git.
    exempt:
      - system:serviceaccount:argocd:argocd-application-controller
      - system:serviceaccount:flux-system:helm-controller
      - system:serviceaccount:flux-system:kustomize-controller

image:
  # -- Registry in front of the repository; empty means global.imageRegistry, or else that the repository has it.
  registry: ""
  # -- Where the operator's image is.
  repository: quorate
  # -- Its tag; empty means the chart's appVersion.
  tag: ""
  # -- Its digest (sha256:…), which wins over the tag.
  digest: ""
  # -- Always, IfNotPresent or Never.
  pullPolicy: IfNotPresent
# -- Secrets to pull it with, each {name: …}; global.imagePullSecrets are added.
imagePullSecrets: []

# -- One acts, the others stand by. 0 stops the operator; the ensembles go on serving.
replicas: 2

watch:
  # -- Namespaces whose ZookeeperClusters are looked after, with a Role in each of them. Empty: every namespace, with a
  # ClusterRole. The namespaces must exist.
  namespaces: []

rbac:
  # -- Makes roles and bindings.
  create: true
  # -- Lets the built-in roles view, edit and admin see or change ZookeeperClusters and the resources beside them. Comes with
  # the definitions, or when every namespace is watched.
  aggregateClusterRoles: true

certManager:
  # -- Lets the operator ask cert-manager for certificates, for ensembles with spec.tls.certificate.issuerRef.
  enabled: false

serviceAccount:
  # -- Makes the service account.
  create: true
  # -- Its name; empty means the release's, or default when none is made.
  name: ""
  # -- Its annotations.
  annotations: {}
  # -- Mounts its token into the pods. Without it, bring one with extraVolumes.
  automount: true

leaderElection:
  # -- Act only while holding the lease. Needed with more than one replica.
  enabled: true
  # -- After how long without renewal another replica takes over; whole seconds.
  leaseDuration: 15s
  # -- After how long without renewal the holder stops acting; shorter than the lease.
  renewDeadline: 10s
  # -- How often the lease is renewed and looked at; at most half of the renew deadline.
  retryPeriod: 2s

operator:
  # -- DNS domain of the Kubernetes cluster.
  clusterDomain: cluster.local
  # -- How many clusters are reconciled at the same time, at most.
  workers: 10
  # -- How many clusters are changed at the same time, at most; the others wait for their turn, healing waits for none.
  concurrentChanges: 3
  # -- How often a cluster at rest is looked at.
  resync: 10s
  # -- How long a ZooKeeper server may take to answer.
  probeTimeout: 2s
  # -- How long the Kubernetes API may take to answer.
  apiTimeout: 10s
  # -- How long running reconciles may finish after SIGTERM; less than terminationGracePeriodSeconds.
  shutdownTimeout: 10s

diagnosis:
  # -- How often the members of a cluster are asked what may be wrong with them. Rules count such looks.
  interval: 15s
  # -- From which number on rules find something, as {SlowLogDisk: 50}; all others are as shipped.
  thresholds: {}
  # -- Whether the last lines of the log of a member with a problem are searched for words that tell why. Without it the
  # operator has no right to read logs.
  memberLogs: true
  # -- Where you serve the pages of docs/runbooks: a URL, or a path. Events, conditions and alerts link to them.
  runbooksUrl: docs/runbooks

notify:
  # -- http or https URL that events are POSTed to as CloudEvents, beside Kubernetes; empty means none. One that is secret
  # itself comes from a Secret: leave this empty and set QUORATE_NOTIFY_URL with extraEnv.
  url: ""
  tokenSecret:
    # -- Secret in the release's namespace with a bearer token for it; empty means that none is sent.
    name: ""
    # -- The token's key in it.
    key: token
  # -- Which events are sent: Warning or All.
  types: Warning
  # -- How many events may wait to be sent; then the oldest are dropped, and counted.
  queue: 500
  # -- How long one attempt may take.
  timeout: 10s
  # -- How often an event is tried to be sent, at most.
  attempts: 10
  # -- How old an event may be when it is sent.
  maxAge: 1h

zookeeper:
  # -- Image, without its tag, of ensembles that name none; the tag is the version.
  imageRepository: docker.io/library/zookeeper
  # -- Images of single versions, which win, as {"3.9.6": registry.example.com/zookeeper@sha256:…}.
  images: {}
  # -- Leads names such as zk-0.zk-members to addresses that outlast the pods, which makes a rolling restart with clients 30 s
  # shorter. Lets the operator write EndpointSlices; see docs/operations.md.
  lastingPodNames: false

log:
  # -- text or json.
  format: text
  # -- error, warn, info or debug.
  level: info

# -- Options of the operator's JVM.
jvmArgs: []
# -- Further environment variables, each {name: …, value: …} or {name: …, valueFrom: …}.
extraEnv: []
# -- Further sources of environment variables.
extraEnvFrom: []

# -- Requests and limits. The heap follows the memory limit: 1000 ensembles need 512Mi.
resources:
  requests:
    cpu: 50m
    memory: 160Mi
  limits:
    memory: 384Mi

# -- How replicas are replaced; empty means Kubernetes' default, and Recreate without leaderElection.enabled.
strategy: {}
# -- Seconds that a replica has to stop.
terminationGracePeriodSeconds: 30
# -- Labels of the pods.
podLabels: {}
# -- Annotations of the pods.
podAnnotations: {}
# -- PriorityClass of the pods.
priorityClassName: ""
# -- RuntimeClass of the pods.
runtimeClassName: ""
# -- Labels that a node must carry.
nodeSelector: {}
# -- Taints that the pods tolerate.
tolerations: []
# -- Scheduling rules.
affinity: {}
# -- How replicas spread; empty means over nodes when possible. Without a labelSelector a rule means the replicas, also one of
# podAntiAffinity.
topologySpreadConstraints: []
# -- false gives the pods a user namespace of their own, where Kubernetes supports it.
hostUsers: null

# -- Whether this is OpenShift; null: Helm asks the cluster. There user and groups below are left out, unless you have changed
# them, and the operator gets the rights that OpenShift demands.
openshift: null
# -- Security context of the pods; the restricted level of Pod Security accepts it.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
# -- Security context of the container.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL

# -- Further volumes of the pods.
extraVolumes: []
# -- Where the operator mounts them.
extraVolumeMounts: []
# -- Further containers of the pods.
extraContainers: []
# -- Further objects of the release; values are templates.
extraObjects: []

test:
  # -- helm test makes a pod that asks every replica which of them acts. Needs metrics.service.enabled.
  enabled: true
  # -- Its image, with bash; empty means the operator's.
  image: ""
  # -- Seconds that it waits for a replica that acts.
  timeoutSeconds: 60
  # -- Labels of its pod. Helm waits for the end of all containers, so keep out those of a mesh that never end: for example
  # sidecar.istio.io/inject: "false".
  podLabels: {}
  # -- Annotations of its pod, for example linkerd.io/inject: disabled.
  podAnnotations: {}

podDisruptionBudget:
  # -- Keeps evictions from taking all replicas at once.
  enabled: true
  # -- How many replicas may be evicted at the same time.
  maxUnavailable: 1

networkPolicy:
  # -- Lets in only requests for metrics and health. Egress stays open: members may listen anywhere.
  enabled: false
  # -- Who may ask for metrics, as NetworkPolicy peers; empty means everybody.
  metricsFrom: []

metrics:
  service:
    # -- Makes a headless Service for scraping.
    enabled: true
    # -- Its annotations.
    annotations: {}
  serviceMonitor:
    # -- Makes a ServiceMonitor of the Prometheus operator.
    enabled: false
    # -- Its labels.
    labels: {}
    # -- How often it scrapes.
    interval: 30s
    # -- How long a scrape may take.
    scrapeTimeout: 10s
    # -- Relabelings of targets.
    relabelings: []
    # -- Relabelings of samples.
    metricRelabelings: []
  podMonitor:
    # -- Makes a PodMonitor instead, for setups that scrape pods.
    enabled: false
    # -- Its labels.
    labels: {}
    # -- How often it scrapes.
    interval: 30s
    # -- How long a scrape may take.
    scrapeTimeout: 10s
    # -- Relabelings of targets.
    relabelings: []
    # -- Relabelings of samples.
    metricRelabelings: []
  prometheusRule:
    # -- Makes a PrometheusRule with alerts about the operator and the ensembles that it looks after.
    enabled: false
    # -- Its labels.
    labels: {}
    # -- Names of alerts to leave out.
    excludeRules: []

dashboards:
  # -- Makes a ConfigMap for each Grafana dashboard, for Grafana's sidecar to find.
  enabled: false
  # -- Their namespace, which must exist; empty means the release's.
  namespace: ""
  # -- The label that the sidecar looks for.
  label: grafana_dashboard
  # -- Its value.
  labelValue: "1"
  # -- Their annotations, for example {grafana_folder: ZooKeeper} where the sidecar sorts by that.
  annotations: {}

apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: pets
  namespace: shop
  uid: 6f0c1d3e-0000-4000-8000-000000000001
  labels: {app.kubernetes.io/instance: pets, team: shop}
  annotations:
    argocd.argoproj.io/tracking-id: never copied
    zookeeper.quorate.dev/restart-at: "2026-03-01T10:00:00Z"
spec:
  image: registry.example.org/zookeeper@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  storage:
    data: {size: 10Gi}
  pod:
    resources:
      requests: {memory: 4Gi, cpu: "1"}
      limits: {memory: 4Gi, example.org/fast-disk: "1"}
    nodeSelector: {kubernetes.io/arch: arm64, disk: fast}
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {zookeeper.quorate.dev/cluster: pets}
    tolerations:
    - {key: dedicated, operator: Equal, value: zookeeper, effect: NoSchedule}
    topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {zookeeper.quorate.dev/cluster: pets}
    priorityClassName: important
    serviceAccountName: vault-reader
    imagePullSecrets: [{name: registry-login}]
    securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
    terminationGracePeriodSeconds: 120
    labels: {team: shop, cost-center: "42"}
    annotations: {sidecar.istio.io/inject: "false"}

apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: pets
  namespace: shop
  uid: 6f0c1d3e-0000-4000-8000-000000000001
spec:
  storage:
    data: {size: 10Gi}
  pod:
    template:
      metadata:
        annotations: {linkerd.io/inject: disabled}
        labels: {scrape: "yes"}
      spec:
        dnsConfig:
          options: [{name: ndots, value: "2"}]
        initContainers:
        - name: tune
          image: registry.example.org/tune:1
          env: [{name: MODE, value: check}]
        containers:
        - name: zookeeper
          env:
          - {name: TZ, value: Europe/Berlin}
          volumeMounts:
          - {name: ca, mountPath: /mnt/ca, readOnly: true}
          lifecycle:
            preStop:
              exec: {command: [sleep, "1"]}
        - name: exporter
          image: registry.example.org/exporter:3
          ports: [{containerPort: 9100, name: exporter}]
        volumes:
        - name: ca
          configMap: {name: corporate-ca}

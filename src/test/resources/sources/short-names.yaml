# A hand-written ensemble of the official image. It lists its servers without the namespace, has no probes, and keeps its
# transaction log on no volume.
apiVersion: v1
kind: Service
metadata: {name: @NAME@-headless, labels: {app: zookeeper}}
spec:
  clusterIP: None
  selector: {app: zookeeper}
  ports: [{name: client, port: 2181}, {name: follower, port: 2888}, {name: election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata: {name: @NAME@, labels: {app: zookeeper}}
spec:
  selector: {app: zookeeper}
  ports: [{name: client, port: 2181, targetPort: client}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @NAME@}
spec:
  serviceName: @NAME@-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zookeeper}}
  template:
    metadata: {labels: {app: zookeeper}}
    spec:
      containers:
        - name: zookeeper
          image: docker.io/library/zookeeper:@RELEASE@
          command: [bash, -c, 'export ZOO_MY_ID=$((${HOSTNAME##*-}+1)); exec /docker-entrypoint.sh zkServer.sh start-foreground']
          env:
            - {name: ZOO_SERVERS, value: "server.1=@NAME@-0.@NAME@-headless:2888:3888;2181 server.2=@NAME@-1.@NAME@-headless:2888:3888;2181 server.3=@NAME@-2.@NAME@-headless:2888:3888;2181"}
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          resources: {requests: {cpu: 20m, memory: 384Mi}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}

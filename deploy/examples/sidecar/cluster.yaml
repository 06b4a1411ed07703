# A container beside each server, here one that only sleeps. Lists are merged by name, as kubectl patch does.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: accompanied
spec:
  replicas: 3
  storage:
    data:
      size: 10Gi
  pod:
    template:
      spec:
        containers:
          - name: agent
            image: registry.example.com/agent:1.0
            command: [sleep, infinity]
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop: [ALL]

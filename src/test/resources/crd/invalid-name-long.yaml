# api server: metadata.name: must have at most 40 characters, because pod names and labels contain it; choose a shorter name
# operator: metadata.name: is longer than 40 characters, so the names and labels of the members would be too long; use a shorter name
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: a-name-with-more-than-forty-characters-in-it
  namespace: default
spec:
  storage: {data: {size: 10Gi}}

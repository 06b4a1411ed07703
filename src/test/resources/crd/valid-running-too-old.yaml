# the operator accepts this version for an ensemble that already runs it
# running: 3.9.1
# differs: the API server sees a new resource here; it would accept an unchanged stored value (validation ratcheting)
# api server: spec.version: version: patch releases before 3.8.5 and 3.9.2 can lose transactions; use 3.9.7
# operator: accepted
# warning: SpecWarning spec.version: 3.9.1 is older than 3.9.2, the minimum version for new ensembles; upgrade to 3.9.7
# warning: SpecWarning spec.version: 3.9.1 has known bugs or vulnerabilities: a follower can lose transactions while it syncs with the leader (ZOOKEEPER-4785); a follower or observer can fail while it syncs and then rejoin with missing transactions (ZOOKEEPER-4394); a follower that shuts down leaves threads running, which can make its data inconsistent (ZOOKEEPER-4712); a server can fail to load its database at restart because of a missing ACL (ZOOKEEPER-4846); persistent watchers leak the paths of ACL-protected znodes (CVE-2024-23944); a reconnecting client can discover the paths of ACL-protected znodes (CVE-2026-59739); any client can delete znodes without children, regardless of their ACL (CVE-2026-79993); a client whose ACL permissions are revoked keeps them briefly and can grant them to itself again (CVE-2026-100235); a client with write access under /zookeeper/quota can stop all members permanently (CVE-2026-100300); a client can exhaust a member's memory with one small request (CVE-2026-100302); a client that can create znodes can stop all members permanently with a very deep tree (CVE-2026-115448). Upgrade to 3.9.7 when you can
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.1
  storage: {data: {size: 10Gi}}

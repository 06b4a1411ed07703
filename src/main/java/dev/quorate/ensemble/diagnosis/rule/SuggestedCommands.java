package dev.quorate.ensemble.diagnosis.rule;

/**
 * The read-only kubectl commands that diagnostic rules suggest as the next step. {@link Advice}
 * replaces their placeholders.
 */
final class SuggestedCommands {
  private static final String CLUSTER_SELECTOR =
      " -n {namespace} -l zookeeper.quorate.dev/cluster={cluster}";

  static final String STATUS = "kubectl describe zkc {cluster} -n {namespace}";
  static final String TOP = "kubectl zk top {cluster} -n {namespace}";
  static final String SIZING = "kubectl zk sizing {cluster} -n {namespace}";
  static final String CLIENTS = "kubectl zk clients {cluster} -n {namespace}";
  static final String TREE = "kubectl zk tree {cluster} -n {namespace}";
  static final String MOST_ZNODES = "kubectl zk tree {cluster} -n {namespace} --largest znodes";
  static final String MOST_BYTES = "kubectl zk tree {cluster} -n {namespace} --largest bytes";
  static final String QUOTAS =
      "kubectl zk tree {cluster} /zookeeper/quota -n {namespace} --depth 3";
  static final String VERSIONS =
      "kubectl get zkc {cluster} -n {namespace} -o jsonpath='{.status.members[*].version}'";

  static final String PODS = "kubectl get pods" + CLUSTER_SELECTOR + " -o wide";
  static final String VOLUMES = "kubectl get pvc" + CLUSTER_SELECTOR;
  static final String POLICIES = "kubectl get networkpolicies -n {namespace}";
  static final String ENDPOINTS =
      "kubectl get endpointslices -n {namespace} -l kubernetes.io/service-name={cluster}-members";

  static final String POD = "kubectl describe pod {pod} -n {namespace}";

  /** Works even if the pod does not exist. */
  static final String EVENTS =
      "kubectl get events -n {namespace} --field-selector involvedObject.name={pod}";

  static final String LOG = "kubectl logs {pod} -n {namespace} --since=10m";
  static final String PREVIOUS_LOG = "kubectl logs {pod} -n {namespace} --previous --tail=50";

  /**
   * Needs {@code --tail=-1}, because with a selector kubectl shows only ten lines per pod by
   * default.
   */
  static final String ALL_LOGS =
      "kubectl logs" + CLUSTER_SELECTOR + " --since=10m --tail=-1 --prefix";

  private SuggestedCommands() {}
}

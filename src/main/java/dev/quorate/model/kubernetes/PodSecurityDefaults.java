package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;

/**
 * The default security context of member pods, used if the spec has none. The ZooKeeper image would
 * run as root, so the operator sets a Unix UID. On OpenShift it sets none, because each namespace
 * has its own range of UIDs and pods with any other UID are rejected.
 */
public final class PodSecurityDefaults {
  /** The value of {@link RecordKeys#POD_USERS} if the Kubernetes cluster assigns the user ID. */
  public static final String ASSIGNED = "assigned";

  /**
   * Pins the OpenShift security context constraint (SCC). Otherwise OpenShift may select a more
   * privileged SCC that assigns no user ID, and the pod does not start.
   */
  public static final String REQUIRED_SCC_ANNOTATION = "openshift.io/required-scc";

  /** The SCC that every service account may use. */
  public static final String RESTRICTED_SCC = "restricted-v2";

  private static final long UNPRIVILEGED_UID = 1000;

  private PodSecurityDefaults() {}

  /**
   * Returns a context that satisfies the restricted Pod Security Standard. It has no user ID if the
   * Kubernetes cluster assigns one.
   */
  public static PodSecurityContext restrictedContext(boolean userAssigned) {
    var user = userAssigned ? null : UNPRIVILEGED_UID;
    return new PodSecurityContextBuilder()
        .withRunAsNonRoot(true)
        .withRunAsUser(user)
        .withRunAsGroup(user)
        .withFsGroup(user)
        // Without this policy, every pod start changes the ownership of all files again.
        .withFsGroupChangePolicy("OnRootMismatch")
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .build();
  }

  /** Returns whether a pod with this context gets its user ID from the Kubernetes cluster. */
  public static boolean isUserAssigned(PodSecurityContext context) {
    return context.getRunAsUser() == null;
  }
}

package dev.quorate.ensemble.validation.rule;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.quorate.model.kubernetes.MemberMount;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts of the members' pod template that the user's overlay ({@code spec.pod.template}) must
 * not set, because the operator manages them.
 */
public final class ReservedPodSettings {
  /** Pod fields that users must set through the field with the same name in {@code spec.pod}. */
  public static final List<String> FIELDS_IN_SPEC_POD =
      List.of(
          "nodeSelector",
          "affinity",
          "tolerations",
          "topologySpreadConstraints",
          "priorityClassName",
          "serviceAccountName",
          "imagePullSecrets",
          "securityContext",
          "terminationGracePeriodSeconds");

  /** Pod fields that users cannot set at all. */
  public static final List<String> FORBIDDEN_FIELDS =
      List.of(
          "activeDeadlineSeconds",
          "automountServiceAccountToken",
          "ephemeralContainers",
          "hostIPC",
          "hostNetwork",
          "hostPID",
          "hostname",
          "nodeName",
          "priority",
          "restartPolicy",
          "setHostnameAsFQDN",
          "subdomain");

  /** A regular expression for the reserved environment variables of the ZooKeeper container. */
  public static final String ENV_VAR_PATTERN =
      "QUORATE_.*|POD_.*|ZOO.*|ZK_.*|JMX.*|JAVA_.*|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|JVMFLAGS|SERVER_JVMFLAGS"
          + "|CLIENT_JVMFLAGS|CLASSPATH|PATH|BASH_ENV|LD_.*|HOSTNAME";

  /** The directories that contain files of the server. */
  public static final List<String> PATHS =
      List.of("/data", "/datalog", "/quorate", "/tmp", "/logs", "/bin", "/usr", "/lib", "/etc");

  /** The ports that the server listens on. */
  public static final List<Integer> PORTS = List.of(2181, 2888, 3888, 7000, 8080);

  /** The names of the server's volumes. */
  public static final Set<String> VOLUMES =
      Stream.of(MemberMount.values()).map(MemberMount::volume).collect(toUnmodifiableSet());

  private ReservedPodSettings() {}
}

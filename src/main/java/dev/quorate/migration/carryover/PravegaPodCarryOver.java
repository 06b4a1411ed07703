package dev.quorate.migration.carryover;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Converts the fields of pravega's {@code ZookeeperCluster} that describe its pods to {@code
 * spec.pod}.
 */
final class PravegaPodCarryOver {
  private static final Set<String> JVM_VARIABLES =
      Set.of("ZK_SERVER_HEAP", "JVMFLAGS", "SERVER_JVMFLAGS");

  /** The start scripts of ZooKeeper, pravega and adobe read these variables. */
  private static final Predicate<String> SCRIPT_VARIABLE =
      Pattern.compile(
              "(ZOO|ZK_|QUORATE_|JMX|SEED_).*|(SERVER_)?JVMFLAGS|OFFSET|FQDN_TEMPLATE|START_DELAY")
          .asMatchPredicate();

  /** Helm's label, which Solr's operator passes on, and the annotations that Quorate reads. */
  private static final Predicate<String> EXPECTED_KEY =
      Pattern.compile(
              "app\\.kubernetes\\.io/managed-by|zookeeper\\.quorate\\.dev/(spec|ignore|enforce-acls)")
          .asMatchPredicate();

  private static final long PRAVEGA_GRACE_SECONDS = 30;
  private static final long MIN_GRACE_SECONDS = 10;

  private final SpecFields fields;
  private final PravegaCarryOver.Target target;
  private final List<String> notes;
  private final List<EnvVar> environment;

  PravegaPodCarryOver(SpecFields fields, PravegaCarryOver.Target target, List<String> notes) {
    this.fields = fields;
    this.target = target;
    this.notes = notes;
    environment = fields.takeList("pod.env", EnvVar.class);
  }

  List<String> jvmOptions() {
    Map<String, String> values = new TreeMap<>();
    environment.stream()
        .filter(PravegaPodCarryOver::hasJvmOptions)
        .forEach(variable -> values.put(variable.getName(), variable.getValue().strip()));
    return ServerSettings.findJvmOptions(values, "");
  }

  /** Returns the variables with JVM options from a ConfigMap, a Secret or a different variable. */
  List<String> unreadableJvmVariables() {
    return environment.stream()
        .filter(env -> env.getValueFrom() != null || String.valueOf(env.getValue()).contains("$("))
        .map(variable -> Objects.toString(variable.getName(), ""))
        .filter(JVM_VARIABLES::contains)
        .toList();
  }

  private static boolean hasJvmOptions(EnvVar variable) {
    return variable.getValue() != null
        && JVM_VARIABLES.contains(Objects.toString(variable.getName(), ""));
  }

  Map<String, Object> pod(ResourceRequirements resources, Map<String, String> commonLabels) {
    var common = new PodCarryOver(toPodTemplate(commonLabels), notes);
    var pod = common.convert(_ -> false, EXPECTED_KEY, this::withMemberLabels);
    if (!resources.equals(new ResourceRequirements())) {
      pod.put("resources", resources);
    }
    fields
        .take("pod.securityContext", JsonNode.class)
        .ifPresent(value -> pod.put("securityContext", value));
    if (target.keepsRoot() && pod.putIfAbsent("securityContext", Map.of("runAsUser", 0)) == null) {
      notes.add(
          "non-root user: members keep running as root, because root owns their files; if the volumes support fsGroup, set spec.pod.securityContext");
    }
    fields
        .take("pod.serviceAccountName", String.class)
        .filter(name -> !name.equals("default") && !name.equals(target.names().cluster()))
        // Pravega's operator creates the account, so its chart names one that does not exist.
        .filter(target.hasServiceAccount())
        .ifPresent(name -> pod.put("serviceAccountName", name));
    // Solr's operator always writes pravega's default.
    fields
        .take("pod.terminationGracePeriodSeconds", Long.class)
        .filter(seconds -> seconds != PRAVEGA_GRACE_SECONDS)
        .ifPresent(seconds -> {
          pod.put("terminationGracePeriodSeconds", Math.max(seconds, MIN_GRACE_SECONDS));
          if (seconds < MIN_GRACE_SECONDS) {
            notes.add("spec.pod.terminationGracePeriodSeconds: raised to " + MIN_GRACE_SECONDS);
          }
        });
    SpecMaps.putIfNotEmpty(pod, "template", template(common));
    return pod;
  }

  /** Members keep pravega's labels, because NetworkPolicies and monitors select them. */
  private PodTemplateSpec toPodTemplate(Map<String, String> commonLabels) {
    String name = target.names().cluster();
    var sourceLabels = new TreeMap<>(Map.of("release", name));
    sourceLabels.putAll(commonLabels);
    sourceLabels.putAll(fields.takeMap("pod.labels"));
    sourceLabels.putAll(Map.ofEntries(Map.entry("app", name), PravegaOperator.POD_LABEL));
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(sourceLabels)
        .withAnnotations(fields.takeMap("pod.annotations"))
        .endMetadata()
        .withNewSpec()
        .withNodeSelector(fields.takeMap("pod.nodeSelector"))
        .withTolerations(fields.takeList("pod.tolerations", Toleration.class))
        .withImagePullSecrets(fields.takeList("pod.imagePullSecrets", LocalObjectReference.class))
        .withAffinity(fields.take("pod.affinity", Affinity.class).orElse(null))
        .withTopologySpreadConstraints(
            fields.takeList("pod.topologySpreadConstraints", TopologySpreadConstraint.class))
        .endSpec()
        .build();
  }

  private Map<String, String> withMemberLabels(Map<String, String> labels) {
    var all = new TreeMap<>(labels);
    all.putAll(Labels.memberLabels(target.names().cluster(), Role.VOTER));
    return all;
  }

  private Map<String, Object> template(PodCarryOver common) {
    Predicate<EnvVar> isForScript =
        variable -> SCRIPT_VARIABLE.test(Objects.toString(variable.getName(), ""));
    common.note(
        "environment variables",
        environment.stream()
            .filter(isForScript)
            .filter(variable -> !hasJvmOptions(variable))
            .map(EnvVar::getName),
        "members have a different start script");
    var server =
        new ContainerBuilder()
            .withName(ResourceKeys.SERVER_CONTAINER)
            .withEnv(environment.stream().filter(isForScript.negate()).toList())
            .withVolumeMounts(fields.takeList("volumeMounts", VolumeMount.class))
            .build();
    var containers = new ArrayList<>(fields.takeList("containers", Container.class));
    if (!server.getEnv().isEmpty() || !server.getVolumeMounts().isEmpty()) {
      containers.addFirst(server);
    }
    var spec =
        new PodSpecBuilder()
            .withContainers(containers)
            .withInitContainers(fields.takeList("initContainers", Container.class))
            .withVolumes(fields.takeList("volumes", Volume.class))
            .build();
    return spec.equals(new PodSpecBuilder().build()) ? Map.of() : Map.of("spec", spec);
  }
}

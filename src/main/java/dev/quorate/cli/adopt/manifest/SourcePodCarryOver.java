package dev.quorate.cli.adopt.manifest;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.migration.carryover.PodCarryOver;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Converts the pod template of a source to {@code spec.pod}, except its resources.
 *
 * @param notes receives the fields that are not carried over
 */
record SourcePodCarryOver(
    SourceObjects objects, AdoptionMode mode, KubernetesSerialization json, List<String> notes) {
  /**
   * Fields that other methods handle, or in which members do not differ in any way that matters.
   */
  private static final Set<String> HANDLED =
      Set.of(
          "containers",
          "initContainers",
          "volumes",
          "securityContext",
          "serviceAccount",
          "serviceAccountName",
          "terminationGracePeriodSeconds",
          "restartPolicy",
          "enableServiceLinks",
          "automountServiceAccountToken");

  private static final Map<String, Object> KUBERNETES_DEFAULTS =
      Map.of(
          "dnsPolicy", "ClusterFirst", "schedulerName", "default-scheduler", "hostNetwork", false);

  /** Variables whose effect shows in zoo.cfg or on the command line. */
  private static final Predicate<String> SETTING_VARIABLE =
      Pattern.compile(
              "(ZOO|ZK|ZOOKEEPER|PULSAR|KAFKA|BITNAMI|POD)_.*|(SERVER_)?JVMFLAGS|OPTS|SERVERS|SERVER_ID_OFFSET|ALLOW_ANONYMOUS_LOGIN"
                  + "|EXTERNAL_PROVIDED_SERVERS|ENVOY_SIDECAR_STATUS")
          .asMatchPredicate();

  private static final long DEFAULT_GRACE_SECONDS = 60;

  Map<String, Object> pod() {
    Map<String, Object> fields = json.unmarshal(json.asJson(spec()), new TypeReference<>() {});
    var ownLabels = Labels.commonLabels(mode.name());
    Predicate<String> isOwnLabel =
        key ->
            ownLabels.containsKey(key) && ownLabels.get(key).equals(objects.podLabels().get(key));
    var pod =
        common()
            .convert(isOwnLabel.or(identifyingLabels()::contains), isOwnLabel, mode::memberLabels);
    Optional.ofNullable(spec().getTerminationGracePeriodSeconds())
        .filter(seconds -> seconds > DEFAULT_GRACE_SECONDS)
        .ifPresent(seconds -> pod.put("terminationGracePeriodSeconds", seconds));
    serviceAccount().ifPresent(name -> pod.put("serviceAccountName", name));
    securityContext().ifPresent(context -> pod.put("securityContext", context));
    listOtherFields(fields);
    return pod;
  }

  private PodCarryOver common() {
    return new PodCarryOver(template(), notes);
  }

  private PodTemplateSpec template() {
    return objects.statefulSet().getSpec().getTemplate();
  }

  private PodSpec spec() {
    return template().getSpec();
  }

  private boolean isPravega() {
    return SourceInstaller.of(objects.statefulSet()) == SourceInstaller.PRAVEGA;
  }

  /**
   * Adopted members keep the labels by which other objects select them. New members must not have
   * them, and neither must pods that the Pravega operator could mistake for its own.
   */
  private Set<String> identifyingLabels() {
    Set<String> identifying = new HashSet<>();
    if (!mode.inPlace() || isPravega()) {
      identifying.addAll(objects.statefulSet().getSpec().getSelector().getMatchLabels().keySet());
      objects
          .services()
          .forEach(service -> identifying.addAll(service.getSpec().getSelector().keySet()));
    }
    if (isPravega()) {
      identifying.addAll(List.of("kind", "release"));
    }
    return identifying;
  }

  /** A chart's account is deleted with the release, and members would then not start. */
  private Optional<String> serviceAccount() {
    var account =
        Optional.ofNullable(spec().getServiceAccountName())
            .filter(name -> !name.equals("default") && !name.equals(mode.name()));
    if (mode.inPlace() && isPravega()) {
      return account;
    }
    common()
        .note(
            "ServiceAccount",
            account.stream(),
            "members get their own, without permissions; to keep it, set spec.pod.serviceAccountName");
    return Optional.empty();
  }

  /** Keeps the user ID of adopted pods, because a rollback needs the files to keep their owner. */
  private Optional<PodSecurityContext> securityContext() {
    var podContext =
        Optional.ofNullable(spec().getSecurityContext()).orElseGet(PodSecurityContext::new);
    if (!mode.inPlace()) {
      return Optional.empty();
    }
    var user =
        Optional.ofNullable(
                StatefulSetSettings.serverContainer(objects.statefulSet()).getSecurityContext())
            .map(SecurityContext::getRunAsUser)
            .or(() -> Optional.ofNullable(podContext.getRunAsUser()))
            .filter(id -> id != 0);
    if (user.isEmpty() && objects.ignoresFsGroup()) {
      notes.add(
          "non-root user: the members keep running as root, because root owns their files and the volumes ignore fsGroup;"
              + " to change that, chown the files and remove spec.pod.securityContext");
      return Optional.of(new PodSecurityContext().edit().withRunAsUser(0L).build());
    }
    var restricted = PodSecurityDefaults.restrictedContext(false);
    return user.filter(id -> !id.equals(restricted.getRunAsUser()))
        .map(id ->
            restricted
                .edit()
                .withRunAsUser(id)
                .withRunAsGroup(id)
                .withFsGroup(Optional.ofNullable(podContext.getFsGroup()).orElse(id))
                .withSupplementalGroups(podContext.getSupplementalGroups())
                .build());
  }

  private void listOtherFields(Map<String, Object> fields) {
    var common = common();
    var server = StatefulSetSettings.serverContainer(objects.statefulSet());
    String remedy = "add those that you need to spec.pod.template";
    List<Container> others = new ArrayList<>(spec().getInitContainers());
    others.addAll(spec().getContainers());
    common.note(
        "containers",
        others.stream().filter(c -> !c.equals(server)).map(Container::getName),
        remedy);
    common.note(
        "volumes",
        spec().getVolumes().stream()
            .filter(volume -> volume.getEmptyDir() == null)
            .map(Volume::getName),
        remedy);
    common.note(
        "environment variables",
        server.getEnv().stream().map(EnvVar::getName).filter(SETTING_VARIABLE.negate()),
        remedy);
    common.note(
        "pod fields",
        fields.keySet().stream()
            .filter(key ->
                !PodCarryOver.FIELDS.contains(key)
                    && !HANDLED.contains(key)
                    && !fields.get(key).equals(KUBERNETES_DEFAULTS.get(key))),
        remedy);
  }
}

package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.FieldSelection;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Map;
import java.util.Optional;

/**
 * The pod template of an existing StatefulSet, together with the configuration files that it
 * mounts.
 *
 * @param pod the template, including the defaults that the API server has filled in
 * @param configFiles the content of the mounted ConfigMap by file name; empty if the ConfigMap does
 *     not exist
 * @param appliedFields the field set of the StatefulSet that the operator's next apply replaces;
 *     empty if the API server has no record of it
 */
public record ObservedPodTemplate(
    PodTemplateSpec pod, Map<String, String> configFiles, Map<String, Object> appliedFields) {
  /** Creates a template without a record of who has written its fields. */
  public ObservedPodTemplate(PodTemplateSpec pod, Map<String, String> configFiles) {
    this(pod, configFiles, Map.of());
  }

  /**
   * Returns the template without defaults and without what other controllers have added. Applying
   * it changes nothing, and takes no field from its owner.
   */
  public PodTemplateSpec asApplied() {
    return appliedFields.get("f:spec") instanceof Map<?, ?> spec
            && spec.get("f:template") instanceof Map<?, ?> fields
        ? FieldSelection.select(pod, fields, PodTemplateSpec.class)
        : pod;
  }

  /** The name of the configuration ConfigMap that the template mounts. */
  public static Optional<String> configMapName(PodTemplateSpec pod) {
    return Optional.ofNullable(pod.getSpec()).stream()
        .flatMap(spec -> spec.getVolumes().stream())
        .filter(v -> MemberMount.CONFIG.volume().equals(v.getName()) && v.getConfigMap() != null)
        .map(v -> v.getConfigMap().getName())
        .findFirst();
  }

  /** The revision annotation of the template; empty if it was removed. */
  public Optional<String> revision() {
    return annotation(Labels.REVISION);
  }

  /** The ZooKeeper version that the template is for; empty if an earlier release wrote it. */
  public Optional<ZooKeeperVersion> version() {
    return annotation(Labels.VERSION).flatMap(ZooKeeperVersion::parse);
  }

  /** The history that pods from this template expect; empty for the ensemble's first history. */
  public Optional<String> history() {
    return annotation(Labels.HISTORY);
  }

  /** Whether pods from this template have the code that enforces access rules. */
  public boolean hasAccessRules() {
    return annotation(Labels.ACCESS_RULES).isPresent();
  }

  /** The TLS stage of servers that are started from this template. */
  public TlsStage tlsStage() {
    return TlsStage.of(annotations());
  }

  /** Whether servers that are started from this template accept TLS from clients. */
  public ClientTls clientTls() {
    return ClientTls.of(annotations());
  }

  /** Whether servers that are started from this template require a client certificate. */
  public boolean rejectsPlaintext() {
    return annotation(Labels.PLAINTEXT).filter(Labels.REFUSED::equals).isPresent();
  }

  /** The authentication stage of servers that are started from this template. */
  public AuthStage authStage() {
    return AuthStage.of(annotations());
  }

  /** Whether pods from this template have the init container that restores a backup. */
  public boolean restoresBackup() {
    return hasInitContainer(ResourceKeys.RESTORE_CONTAINER);
  }

  /** Whether pods from this template may start with an empty database. */
  public boolean isForBootstrap() {
    return hasInitContainer(ResourceKeys.VOLUMES_CONTAINER);
  }

  private boolean hasInitContainer(String name) {
    return pod.getSpec() != null
        && pod.getSpec().getInitContainers().stream()
            .anyMatch(container -> name.equals(container.getName()));
  }

  private Optional<String> annotation(String key) {
    return Optional.ofNullable(annotations().get(key));
  }

  private Map<String, String> annotations() {
    return Optional.ofNullable(pod.getMetadata()).map(ObjectMeta::getAnnotations).orElse(Map.of());
  }
}

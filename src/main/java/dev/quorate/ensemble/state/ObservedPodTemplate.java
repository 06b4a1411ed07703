package dev.quorate.ensemble.state;

import dev.quorate.model.AuthStage;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberMount;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.TlsStage;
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
 */
public record ObservedPodTemplate(PodTemplateSpec pod, Map<String, String> configFiles) {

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

  /** The TLS stage of servers that are started from this template. */
  public TlsStage tlsStage() {
    return annotation(Labels.TLS).flatMap(TlsStage::parse).orElse(TlsStage.PLAIN);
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
    return pod.getSpec() != null
        && pod.getSpec().getInitContainers().stream()
            .anyMatch(container -> ResourceKeys.RESTORE_CONTAINER.equals(container.getName()));
  }

  private Optional<String> annotation(String key) {
    return Optional.ofNullable(annotations().get(key));
  }

  private Map<String, String> annotations() {
    return Optional.ofNullable(pod.getMetadata()).map(ObjectMeta::getAnnotations).orElse(Map.of());
  }
}

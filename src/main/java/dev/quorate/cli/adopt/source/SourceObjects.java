package dev.quorate.cli.adopt.source;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.VolumePath;
import dev.quorate.model.quorum.ServiceClientPort;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The StatefulSet of a source ensemble, and the Kubernetes objects around it.
 *
 * @param pravegaResource the Pravega ZookeeperCluster, if it still exists
 * @param ignoresFsGroup whether its volumes are of a type to which Kubernetes does not apply {@code
 *     fsGroup}
 * @param neighbors all Services, PDBs and NetworkPolicies of the namespace, all Prometheus
 *     monitors, and the NetworkPolicies of the namespace that it migrates to
 */
public record SourceObjects(
    StatefulSetSettings template,
    SourceOwner owner,
    Optional<GenericKubernetesResource> pravegaResource,
    List<PersistentVolumeClaim> pvcs,
    boolean ignoresFsGroup,
    List<HasMetadata> neighbors) {

  static final String DEPLOYMENT = "Deployment";

  public StatefulSet statefulSet() {
    return template.statefulSet();
  }

  /** Returns whether the {@link #statefulSet} only stands in for a Deployment. */
  public boolean isDeployment() {
    return DEPLOYMENT.equals(statefulSet().getKind());
  }

  public int replicas() {
    return Objects.requireNonNullElse(statefulSet().getSpec().getReplicas(), 1);
  }

  /** Returns the number in the name of the first pod. */
  public int firstOrdinal() {
    return Optional.ofNullable(statefulSet().getSpec().getOrdinals())
        .map(StatefulSetOrdinals::getStart)
        .orElse(0);
  }

  public Map<String, String> podLabels() {
    return statefulSet().getSpec().getTemplate().getMetadata().getLabels();
  }

  /** Returns the names of the volume claim templates; empty if the data is ephemeral. */
  public List<String> pvcTemplateNames() {
    return statefulSet().getSpec().getVolumeClaimTemplates().stream()
        .map(t -> t.getMetadata().getName())
        .toList();
  }

  /** Returns whether a PVC was created from a volume claim template of the StatefulSet. */
  public static boolean isPvcOf(StatefulSet statefulSet, PersistentVolumeClaim pvc) {
    return statefulSet.getSpec().getVolumeClaimTemplates().stream()
        .anyMatch(t -> isPvcOf(statefulSet, t.getMetadata().getName(), pvc));
  }

  public static boolean isPvcOf(
      StatefulSet statefulSet, String template, PersistentVolumeClaim pvc) {
    return pvc.getMetadata()
        .getName()
        .matches(Pattern.quote(template + "-" + statefulSet.getMetadata().getName()) + "-\\d+");
  }

  /** Returns why the StatefulSet must not be scaled down, with the remedy. */
  public static Optional<String> findScaleDownProblem(StatefulSet statefulSet) {
    return Optional.ofNullable(statefulSet.getSpec().getPersistentVolumeClaimRetentionPolicy())
        .filter(policy -> "Delete".equals(policy.getWhenScaled()))
        .map(_ ->
            "The cutover scales the source down, which would delete its PVCs. Set"
                + " spec.persistentVolumeClaimRetentionPolicy.whenScaled of the StatefulSet to Retain.");
  }

  /** Returns the names of the PVCs that a pod mounts. */
  public static Stream<String> pvcNames(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
        .map(claim -> claim.getClaimName());
  }

  public <T extends HasMetadata> Stream<T> neighborsOfType(Class<T> type) {
    return neighbors.stream().filter(type::isInstance).map(type::cast);
  }

  /** Returns the Services that select at least one of its pods. */
  public Stream<Service> services() {
    return neighborsOfType(Service.class)
        .filter(service -> selects(service, podLabels(), statefulSet().getMetadata().getName()));
  }

  /** Returns where a directory of the server is stored; empty if it is on no volume. */
  public Optional<VolumePath> locate(String directory) {
    return VolumePath.locate(StatefulSetSettings.serverContainer(statefulSet()), directory);
  }

  /** Returns whether a directory of the server outlives its pod. */
  boolean isPersistent(String directory) {
    var volumes = statefulSet().getSpec().getTemplate().getSpec().getVolumes();
    var persistent =
        Stream.concat(
                pvcTemplateNames().stream(),
                volumes.stream()
                    .filter(volume -> volume.getEmptyDir() == null && volume.getEphemeral() == null)
                    .map(Volume::getName))
            .toList();
    return locate(directory).filter(place -> persistent.contains(place.volume())).isPresent();
  }

  /** Returns whether a Service routes clients to all pods of the StatefulSet. */
  public static boolean isClientService(Service service, StatefulSet statefulSet) {
    var selector = service.getSpec().getSelector();
    var podLabels = statefulSet.getSpec().getTemplate().getMetadata().getLabels();
    return !selector.isEmpty()
        && podLabels.entrySet().containsAll(selector.entrySet())
        && ServiceClientPort.find(service).isPresent();
  }

  /**
   * Returns whether a Service selects any pod of a StatefulSet, also by the labels that Kubernetes
   * adds to each pod.
   */
  public static boolean selects(
      Service service, Map<String, String> podLabels, String statefulSet) {
    var selector = new TreeMap<>(service.getSpec().getSelector());
    selector.remove("apps.kubernetes.io/pod-index");
    selector
        .entrySet()
        .removeIf(label ->
            label.getKey().equals(Labels.POD_NAME)
                && label.getValue().matches(Pattern.quote(statefulSet) + "-\\d+"));
    return !service.getSpec().getSelector().isEmpty()
        && podLabels.entrySet().containsAll(selector.entrySet());
  }
}

package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.kubernetes.FieldSets;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.StatefulSetEdit;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the StatefulSets of an ensemble and the PVCs of their members. */
final class StatefulSetReader {
  private StatefulSetReader() {}

  static Map<Role, StatefulSetFacts> read(ResourceNames resourceNames, LiveObjects live) {
    Map<Role, StatefulSetFacts> sets = new EnumMap<>(Role.class);
    for (var role : Role.values()) {
      live.get(StatefulSet.class, resourceNames.statefulSet(role))
          .filter(set -> belongsToEnsemble(set, role, resourceNames))
          .ifPresent(set -> sets.put(role, toFacts(set, role, resourceNames, live)));
    }
    return sets;
  }

  /** Only the voters' StatefulSet can be adopted, and it has no label until then. */
  private static boolean belongsToEnsemble(
      StatefulSet set, Role role, ResourceNames resourceNames) {
    String cluster = NullSafe.labels(set.getMetadata()).get(Labels.CLUSTER);
    return cluster == null ? role == Role.VOTER : cluster.equals(resourceNames.cluster());
  }

  private static StatefulSetFacts toFacts(
      StatefulSet set, Role role, ResourceNames resourceNames, LiveObjects live) {
    var meta = set.getMetadata();
    int replicas = replicaCount(set);
    return new StatefulSetFacts(
        new StatefulSetFacts.ObjectVersion(
            meta.getUid(),
            meta.getResourceVersion(),
            meta.getDeletionTimestamp() != null,
            isObserved(set)),
        replicas,
        set.getSpec().getVolumeClaimTemplates(),
        resourceNames.serverIdMapping().idsOfOrdinalRange(role, 0, replicas).stream()
            .flatMap(member -> readVolumes(set, member, resourceNames, live))
            .toList(),
        Optional.ofNullable(set.getSpec().getTemplate())
            .map(pod -> readTemplate(pod, findAppliedFields(set), live)),
        StatefulSetEdit.findAll(set),
        replicas == 0 ? readStoppedVolumes(set, role, resourceNames, live) : List.of());
  }

  private static List<VolumeFacts> readStoppedVolumes(
      StatefulSet set, Role role, ResourceNames resourceNames, LiveObjects live) {
    var membership = live.get(ConfigMap.class, resourceNames.membershipConfigMap());
    return MembershipReader.read(membership).ifKnown().flatMap(recorded -> recorded).stream()
        .flatMap(recorded -> recorded.servers().stream())
        .filter(server -> server.id().role() == role && resourceNames.isManaged(server))
        .map(ServerLine::id)
        .flatMap(member -> readVolumes(set, member, resourceNames, live))
        .toList();
  }

  /** The replica count of a StatefulSet, which defaults to 1. */
  static int replicaCount(StatefulSet set) {
    Integer replicas = set.getSpec().getReplicas();
    return replicas == null ? 1 : replicas;
  }

  /**
   * Uses the cached objects without parsing them. Their content is read again only when the
   * revision changes.
   */
  private static ObservedPodTemplate readTemplate(
      PodTemplateSpec pod, Map<String, Object> appliedFields, LiveObjects live) {
    return new ObservedPodTemplate(
        pod,
        ObservedPodTemplate.configMapName(pod)
            .flatMap(name -> live.get(ConfigMap.class, name))
            .map(ConfigMap::getData)
            .orElse(Map.of()),
        appliedFields);
  }

  /**
   * Includes manual edits, because the operator takes their fields over before it applies. An edit
   * may have overwritten a required field, whose previous value is lost.
   */
  private static Map<String, Object> findAppliedFields(StatefulSet set) {
    return Stream.concat(
            set.getMetadata().getManagedFields().stream()
                .filter(FieldSets::isOperatorApply)
                .map(FieldSets::of),
            StatefulSetEdit.findAll(set).stream()
                .filter(StatefulSetEdit::isManual)
                .map(StatefulSetEdit::additions))
        .reduce(FieldSets::union)
        .orElse(Map.of());
  }

  private static boolean isObserved(StatefulSet set) {
    var observed =
        Optional.ofNullable(set.getStatus()).map(StatefulSetStatus::getObservedGeneration);
    return observed.equals(Optional.ofNullable(set.getMetadata().getGeneration()));
  }

  private static Stream<VolumeFacts> readVolumes(
      StatefulSet set, MemberId member, ResourceNames resourceNames, LiveObjects live) {
    return set.getSpec().getVolumeClaimTemplates().stream()
        .map(template -> template.getMetadata().getName())
        .flatMap(template ->
            live.get(PersistentVolumeClaim.class, resourceNames.pvc(template, member)).stream()
                .map(pvc -> VolumeReader.read(pvc, member, template)));
  }
}

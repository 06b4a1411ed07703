package dev.quorate.testing;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.state.VolumeFacts.Expansion;
import dev.quorate.model.kubernetes.PvcOrigin;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.PvcSettings;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Adds the PVCs of one role to an {@link ObservedState}. By default, each PVC has the size of its
 * template.
 */
public final class VolumeStateBuilder {
  private final ObservedState state;
  private final Role role;
  private final Map<String, VolumeFacts> volumes = new TreeMap<>();
  private Optional<StatefulSetFacts> set;

  private VolumeStateBuilder(ObservedState state, Role role) {
    this.state = state;
    this.role = role;
    this.set = state.statefulSet(role);
    var live = set.orElseThrow();
    IntStream.range(0, live.replicas())
        .mapToObj(ordinal -> ServerIdMapping.DEFAULT.idOf(role, ordinal))
        .forEach(member -> live.claimTemplates().forEach(t -> add(member, t)));
  }

  public static VolumeStateBuilder of(Role role, ObservedState state) {
    return new VolumeStateBuilder(state, role);
  }

  private void add(MemberId member, PersistentVolumeClaim template) {
    String name = template.getMetadata().getName();
    String pvc = Ensembles.three().names().pvc(name, member);
    Quantity size = template.getSpec().getResources().getRequests().get("storage");
    volumes.put(
        pvc,
        new VolumeFacts(
            member,
            name,
            pvc,
            "uid-of-" + pvc,
            "300",
            Optional.of("standard"),
            size,
            Optional.of(size),
            Expansion.none(),
            PvcSettings.NONE,
            Optional.empty()));
  }

  /** Sets the requested size of the PVC and leaves its capacity unchanged. */
  public VolumeStateBuilder requested(String pvc, String size) {
    return change(pvc, v -> copyWith(v, new Quantity(size), v.capacity(), v.expansion()));
  }

  /** Sets both the requested size and the capacity of the PVC. */
  public VolumeStateBuilder provisioned(String pvc, String size) {
    var quantity = new Quantity(size);
    return change(pvc, v -> copyWith(v, quantity, Optional.of(quantity), Expansion.none()));
  }

  /** Sets both the requested size and the capacity of every PVC. */
  public VolumeStateBuilder allProvisioned(String size) {
    List.copyOf(volumes.keySet()).forEach(pvc -> provisioned(pvc, size));
    return this;
  }

  /** Sets the StorageClass with which the PVC was created. */
  public VolumeStateBuilder withStorageClass(String pvc, String storageClass) {
    return change(
        pvc,
        v ->
            new VolumeFacts(
                v.member(),
                v.template(),
                v.pvcName(),
                v.uid(),
                v.resourceVersion(),
                Optional.of(storageClass),
                v.requested(),
                v.capacity(),
                v.expansion(),
                v.settings(),
                v.neverBoundOrigin()));
  }

  /** Gives the StatefulSet the PVC templates that the given ensemble asks for. */
  public VolumeStateBuilder templatesOf(Ensemble ensemble) {
    var templates = StatefulSetsBuilder.templates(ensemble);
    set = set.map(s -> new StatefulSetFacts(s.version(), s.replicas(), templates, s.volumes()));
    return this;
  }

  public VolumeStateBuilder notBound(String pvc) {
    return change(pvc, v -> copyWith(v, v.requested(), Optional.empty(), Expansion.none()));
  }

  /** Makes the PVC one that was created from the template of this ensemble, and never bound. */
  public VolumeStateBuilder neverBound(String pvc, Ensemble createdFor) {
    var origin = PvcOrigin.of(StatefulSetsBuilder.templates(createdFor).getFirst());
    return change(
        pvc,
        v ->
            new VolumeFacts(
                v.member(),
                v.template(),
                v.pvcName(),
                v.uid(),
                v.resourceVersion(),
                v.storageClass(),
                v.requested(),
                Optional.empty(),
                Expansion.none(),
                v.settings(),
                origin));
  }

  public VolumeStateBuilder withExpansion(String pvc, Expansion expansion) {
    return change(pvc, v -> copyWith(v, v.requested(), v.capacity(), expansion));
  }

  public VolumeStateBuilder waitsForNodeSince(String pvc, Instant since) {
    return withExpansion(pvc, new Expansion(Optional.of(since), Optional.empty(), false));
  }

  private VolumeStateBuilder change(String pvc, UnaryOperator<VolumeFacts> change) {
    volumes.compute(pvc, (_, volume) -> change.apply(volume));
    return this;
  }

  private static VolumeFacts copyWith(
      VolumeFacts volume, Quantity requested, Optional<Quantity> capacity, Expansion expansion) {
    return new VolumeFacts(
        volume.member(),
        volume.template(),
        volume.pvcName(),
        volume.uid(),
        volume.resourceVersion(),
        volume.storageClass(),
        requested,
        capacity,
        expansion,
        volume.settings(),
        volume.neverBoundOrigin());
  }

  /** Marks the StatefulSet as being deleted. */
  public VolumeStateBuilder terminating() {
    set =
        set.map(s ->
            new StatefulSetFacts(
                new StatefulSetFacts.ObjectVersion("going", "201", true),
                s.replicas(),
                s.claimTemplates(),
                s.volumes()));
    return this;
  }

  /** Removes the StatefulSet. */
  public VolumeStateBuilder withoutStatefulSet() {
    set = Optional.empty();
    return this;
  }

  public ObservedState build() {
    Map<Role, StatefulSetFacts> sets = new EnumMap<>(Role.class);
    sets.putAll(state.statefulSets());
    sets.remove(role);
    set.ifPresent(s -> sets.put(role, withVolumes(s, volumes.values())));
    return withStatefulSets(state, sets);
  }

  /** Returns a copy of the state with different StatefulSets. */
  public static ObservedState withStatefulSets(
      ObservedState state, Map<Role, StatefulSetFacts> sets) {
    return new ObservedState(
        state.now(),
        state.objects(),
        state.formedInStatus(),
        state.publishedOutline(),
        state.membership(),
        sets,
        state.superuser(),
        state.tls(),
        state.members(),
        state.quorum(),
        state.numbering(),
        state.source(),
        state.podNames(),
        state.auth(),
        RecordedFacts.NONE);
  }

  private static StatefulSetFacts withVolumes(
      StatefulSetFacts set, Collection<VolumeFacts> volumes) {
    return new StatefulSetFacts(
        set.version(), set.replicas(), set.claimTemplates(), List.copyOf(volumes));
  }
}

package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.PvcOrigin;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the volumeClaimTemplates that the spec requires with those of the live StatefulSet, for
 * one role.
 *
 * @param role the role of the StatefulSet
 * @param desired the templates that the spec requires
 * @param live the templates of the live StatefulSet, which are immutable
 */
public record PvcTemplates(
    Role role, List<PersistentVolumeClaim> desired, List<PersistentVolumeClaim> live) {

  /** Returns the comparison for every role that has both a live and a desired StatefulSet. */
  public static Stream<PvcTemplates> all(PlanInput input) {
    return Stream.of(Role.VOTER, Role.OBSERVER)
        .map(role -> input.desired().statefulSet(role).flatMap(set -> of(role, set, input.state())))
        .flatMap(Optional::stream);
  }

  private static Optional<PvcTemplates> of(Role role, StatefulSet desired, ObservedState state) {
    var templates = desired.getSpec().getVolumeClaimTemplates();
    return state
        .statefulSet(role)
        .map(live -> new PvcTemplates(role, templates, live.claimTemplates()));
  }

  /** Returns the live templates, unless the desired ones differ only in notation. */
  List<PersistentVolumeClaim> applicableTemplates() {
    return findLayoutViolations().isEmpty() && !hasCreationSettingChanged() && !hasSizeChanged()
        ? desired.stream().map(this::withLiveOrigin).toList()
        : live;
  }

  /** The live template may be from an earlier resource, or from a release that wrote no origin. */
  private PersistentVolumeClaim withLiveOrigin(PersistentVolumeClaim template) {
    return find(live, name(template))
        .map(current -> current.getMetadata().getAnnotations())
        .map(annotations ->
            template.edit().editMetadata().withAnnotations(annotations).endMetadata().build())
        .orElse(template);
  }

  /** Returns the origin that a new PVC gets. */
  Optional<PvcOrigin> liveOrigin(String template) {
    return find(live, template).flatMap(PvcOrigin::of);
  }

  /** Reports changes that would start existing members without all or part of their data. */
  public List<String> findLayoutViolations() {
    if (desired.isEmpty() && !live.isEmpty()) {
      return List.of(
          ("%s.type: cannot change to Ephemeral, because the members would start"
                  + " without the data on their PVCs; set it back to Persistent")
              .formatted(specField()));
    }
    if (live.isEmpty() && !desired.isEmpty()) {
      return List.of(
          ("%s.type: cannot change to Persistent, because the members would start without their"
                  + " current data; set it back to Ephemeral, or recreate the ensemble from a backup"
                  + " (docs/how-to/storage.md)")
              .formatted(specField()));
    }
    boolean logDesired = find(desired, MemberMount.DATALOG.volume()).isPresent();
    if (logDesired == find(live, MemberMount.DATALOG.volume()).isPresent()) {
      return List.of();
    }
    return List.of(
        logDesired
            ? ("%s.log: a separate transaction log volume cannot be added to an existing ensemble;"
                    + " remove the field, or create a new ZookeeperCluster and copy the data")
                .formatted(specField())
            : ("%s.log: cannot be removed, because the members would start without"
                    + " their transaction logs; restore log: {size: %s}")
                .formatted(
                    specField(), size(find(live, MemberMount.DATALOG.volume()).orElseThrow())));
  }

  /** Returns a phrase such as "without spec.storage.log" for a spec that fits the live layout. */
  Optional<String> findNeededSetting() {
    if (findLayoutViolations().isEmpty()) {
      return Optional.empty();
    }
    if (live.isEmpty()) {
      return Optional.of("with %s.type: Ephemeral".formatted(specField()));
    }
    String log =
        find(live, MemberMount.DATALOG.volume())
            .map(template -> "with %s.log: {size: %s}".formatted(specField(), size(template)))
            .orElse("without %s.log".formatted(specField()));
    return Optional.of(
        desired.isEmpty() ? "with %s.type: Persistent and %s".formatted(specField(), log) : log);
  }

  /** Whether a new PVC would get a different storage class or other settings than the spec has. */
  boolean hasCreationSettingChanged() {
    return hasStorageClassChanged()
        || pairs().anyMatch(p -> !PvcSettings.of(p.desired()).equals(PvcSettings.of(p.live())));
  }

  boolean hasStorageClassChanged() {
    return pairs().anyMatch(p -> !storageClass(p.desired()).equals(storageClass(p.live())));
  }

  /** Updates the settings of existing PVCs. Kubernetes accepts a new class only for a bound PVC. */
  public Stream<Action> updatesOf(List<VolumeFacts> volumes) {
    return volumes.stream()
        .filter(volume -> volume.capacity().isPresent())
        .flatMap(volume ->
            find(desired, volume.template())
                .map(PvcSettings::of)
                .filter(settings -> !settings.equals(volume.settings()))
                .map(settings ->
                    new Action.UpdatePvc(
                        volume.pvcName(), volume.uid(), volume.settings(), settings))
                .stream());
  }

  /** Whether a new member would get a different volume size than the spec requires. */
  boolean hasSizeChanged() {
    return pairs().anyMatch(PvcTemplates::hasSizeChanged);
  }

  /** Whether the size has changed for a template from which no PVC was created. */
  boolean hasUnusedSizeChanged(List<VolumeFacts> volumes) {
    return pairs().anyMatch(p -> hasSizeChanged(p) && !isUsed(p, volumes));
  }

  private static boolean hasSizeChanged(Pair pair) {
    return isLess(size(pair.live()), size(pair.desired()))
        || isLess(size(pair.desired()), size(pair.live()));
  }

  private static boolean isUsed(Pair pair, List<VolumeFacts> volumes) {
    return volumes.stream().anyMatch(volume -> volume.template().equals(name(pair.live())));
  }

  /**
   * A volume cannot shrink, but a size increase can be reverted as long as some volume has not been
   * expanded.
   */
  List<String> findShrinkViolations(List<VolumeFacts> volumes) {
    return pairs()
        .filter(p -> isLess(size(p.desired()), size(p.live())) && isUsed(p, volumes))
        .filter(p ->
            volumes.stream()
                .filter(v -> v.template().equals(name(p.live())))
                .allMatch(v -> isLess(size(p.desired()), v.requested())))
        .map(p ->
            "%s.size: is %s, but the PVCs have %s and cannot shrink; set it to %s or more"
                .formatted(
                    specField(name(p.live())), size(p.desired()), size(p.live()), size(p.live())))
        .toList();
  }

  Optional<Quantity> desiredSize(String template) {
    return find(desired, template).map(PvcTemplates::size);
  }

  /**
   * Returns empty if any class is acceptable, because the default storage class may have changed
   * over time.
   */
  Optional<String> desiredStorageClass(String template) {
    return find(desired, template).flatMap(PvcTemplates::storageClass);
  }

  boolean hasWrongStorageClass(VolumeFacts volume) {
    return desiredStorageClass(volume.template())
        .filter(
            desiredStorageClass -> !volume.storageClass().orElse("").equals(desiredStorageClass))
        .isPresent();
  }

  /** Returns the path of the spec field from which a template is built. */
  String specField(String template) {
    return StorageSettings.specField(role, template);
  }

  public static boolean isLess(Quantity one, Quantity other) {
    return one.getNumericalAmount().compareTo(other.getNumericalAmount()) < 0;
  }

  private record Pair(PersistentVolumeClaim desired, PersistentVolumeClaim live) {}

  private Stream<Pair> pairs() {
    return desired.stream().flatMap(w -> find(live, name(w)).map(l -> new Pair(w, l)).stream());
  }

  private String specField() {
    return StorageSettings.specField(role);
  }

  private static Optional<PersistentVolumeClaim> find(
      List<PersistentVolumeClaim> templates, String name) {
    return templates.stream().filter(t -> name(t).equals(name)).findFirst();
  }

  private static String name(PersistentVolumeClaim pvc) {
    return pvc.getMetadata().getName();
  }

  private static Optional<String> storageClass(PersistentVolumeClaim pvc) {
    return Optional.ofNullable(pvc.getSpec().getStorageClassName());
  }

  private static Quantity size(PersistentVolumeClaim pvc) {
    return Objects.requireNonNull(pvc.getSpec().getResources().getRequests().get("storage"));
  }

  /**
   * Returns the desired StatefulSet with templates that Kubernetes accepts, because
   * volumeClaimTemplates are immutable.
   */
  public static StatefulSet withApplicableTemplates(
      Role role, StatefulSet desired, ObservedState state) {
    return of(role, desired, state)
        .filter(templates -> !templates.live().equals(templates.desired()))
        .map(PvcTemplates::applicableTemplates)
        .map(templates ->
            new StatefulSetBuilder(desired)
                .editSpec()
                .withVolumeClaimTemplates(templates)
                .endSpec()
                .build())
        .orElse(desired);
  }
}

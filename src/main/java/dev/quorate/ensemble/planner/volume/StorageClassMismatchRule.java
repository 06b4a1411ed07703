package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports members whose volumes have a different storage class than the spec. Replacing a volume
 * copies all of its data, so the user decides when to do it. The rule is evaluated late and does
 * not block other work.
 */
public final class StorageClassMismatchRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return RuleResult.reportIfAny(
        PvcTemplates.all(input).flatMap(templates -> findMismatches(input, templates)).toList());
  }

  /** Returns advice to append for a joining member with an unbound PVC, or an empty string. */
  public static String describeUnboundPvc(PlanInput input, MemberId joiner) {
    return input.state().statefulSet(joiner.role()).stream()
        .flatMap(set -> set.volumes().stream())
        .filter(volume -> volume.member().equals(joiner) && volume.capacity().isEmpty())
        .findFirst()
        .map(volume ->
            ("; PVC %s with %s is not bound. If its class or size is wrong, correct the spec, and"
                    + " then recreate the PVC: %s")
                .formatted(
                    volume.pvcName(),
                    describeClasses(List.of(volume)),
                    input.replaceCommand(joiner)))
        .orElse("");
  }

  /** Returns one blocker per volume template. */
  private static Stream<Blocker> findMismatches(PlanInput input, PvcTemplates templates) {
    Map<String, List<VolumeFacts>> byTemplate =
        input.state().statefulSet(templates.role()).orElseThrow().volumes().stream()
            .filter(volume -> input.committedConfig().server(volume.member()).isPresent())
            .filter(templates::hasWrongStorageClass)
            .collect(
                Collectors.groupingBy(
                    VolumeFacts::template, LinkedHashMap::new, Collectors.toList()));
    return byTemplate.entrySet().stream()
        .map(mismatched ->
            describeMismatch(input, templates, mismatched.getKey(), mismatched.getValue()))
        .map(text -> Blocker.of(Reason.VOLUME_CLASS_DIFFERS, text));
  }

  private static String describeMismatch(
      PlanInput input, PvcTemplates templates, String template, List<VolumeFacts> mismatched) {
    var members = mismatched.stream().map(VolumeFacts::member).sorted().toList();
    return "%s.storageClassName is %s, but %s %s with %s; %s"
        .formatted(
            templates.specField(template),
            templates
                .desiredStorageClass(template)
                .map(c -> c.isEmpty() ? "\"\"" : c)
                .orElseThrow(),
            members.stream().map(input::podName).collect(Collectors.joining(", ")),
            members.size() == 1 ? "has a PVC" : "have PVCs",
            describeClasses(mismatched),
            remedy(input, members));
  }

  static String describeClasses(Collection<VolumeFacts> volumes) {
    return volumes.stream()
        .map(v ->
            v.storageClass()
                .filter(c -> !c.isEmpty())
                .map(c -> "StorageClass " + c)
                .orElse("no StorageClass"))
        .distinct()
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  private static String remedy(PlanInput input, List<MemberId> members) {
    var next = members.stream().min(Comparator.comparing(input::isLeader)).orElseThrow();
    boolean isOnlyVoter = next.role() == Role.VOTER && input.committedConfig().voters().size() == 1;
    return isOnlyVoter
        ? ("the StorageClass of a PVC cannot be changed, and %s is the only voter;"
                + " set spec.replicas to 3 first, then replace that member")
            .formatted(input.podName(next))
        : "the StorageClass of a PVC cannot be changed, so replace these members one at a time,"
            + " the leader last; next: "
            + input.replaceCommand(next);
  }
}

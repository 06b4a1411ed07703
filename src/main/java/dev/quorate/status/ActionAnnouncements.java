package dev.quorate.status;

import dev.quorate.api.Condition;
import dev.quorate.model.Announcement;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the pass did. Bringing objects to what they should be is news only at rest: there it undoes
 * what somebody else did.
 */
final class ActionAnnouncements {
  private ActionAnnouncements() {}

  static Stream<Announcement> of(PreviousStatus before, PreviousStatus after, List<Action> done) {
    boolean atRest =
        before.holds(ConditionType.READY)
            && after.holds(ConditionType.READY)
            && before.generation().equals(after.generation())
            && says(before).equals(says(after));
    return done.stream()
        .flatMap(action ->
            action instanceof Action.CreateSuperuser
                ? madeAnew(before.formed().isPresent() && !isAdopting(before))
                : of(action, atRest));
  }

  /** A budget or an address that changes by itself changes these, too. */
  private static List<Optional<String>> says(PreviousStatus status) {
    return Stream.of(ConditionType.READY, ConditionType.SPEC_WARNINGS)
        .map(type -> status.condition(type).map(Condition::message))
        .toList();
  }

  /** Then the Secret is the first one, although the ensemble has formed long ago. */
  private static boolean isAdopting(PreviousStatus status) {
    return status
        .condition(ConditionType.READY)
        .map(Condition::reason)
        .filter(Set.of(Reason.ADOPTING.text(), Reason.ADOPTION_HELD.text())::contains)
        .isPresent();
  }

  /** The members were started with the digest of another password. */
  private static Stream<Announcement> madeAnew(boolean hasFormed) {
    return hasFormed
        ? Stream.of(
            Announcement.of(
                Reason.OBJECT_REPAIRED,
                "The superuser's Secret was missing; the operator made one with a new password."
                    + " Members still have the former one, and are restarted one at a time to take it"))
        : Stream.empty();
  }

  private static Stream<Announcement> of(Action action, boolean atRest) {
    return switch (action) {
      case Action.DeletePod delete ->
          Stream.of(
              Announcement.of(
                  delete.reason(),
                  delete.pod(),
                  "Deleted pod %s so that it is recreated: %s"
                      .formatted(delete.pod(), delete.message())));
      case Action.EvictPod evict ->
          Stream.of(Announcement.of(Reason.RESTARTING_MEMBERS, evict.pod(), evict.message()));
      case Action.Reconfigure change ->
          Stream.of(Announcement.of(reason(change), change.message()));
      case Action.RemovePods remove ->
          Stream.of(
              Announcement.of(Reason.REMOVING_MEMBER, remove.message() + "; its pod is deleted"));
      case Action.ReplaceVolumes replace ->
          Stream.of(Announcement.of(Reason.REPLACING_MEMBER, replace.pod(), replace.message()));
      case Action.DeleteVolumes delete ->
          Stream.of(
              Announcement.of(
                  Reason.REMOVING_MEMBER,
                  "Deleted the PVCs of members that left, because retention.whenScaled is Delete: "
                      + delete.names()));
      case Action.StopMembers stop -> Stream.of(Announcement.of(stop.reason(), stop.message()));
      case Action.BeginHistory begin ->
          Stream.of(Announcement.of(Reason.RECOVERING, begin.message()));
      case Action.AddPod add -> Stream.of(Announcement.of(Reason.ADDING_MEMBER, add.message()));
      case Action.GrowClaim grow ->
          Stream.of(
              Announcement.of(
                  Reason.GROWING_VOLUMES,
                  "PersistentVolumeClaim %s grows from %s to %s"
                      .formatted(grow.claim(), grow.from(), grow.to())));
      case Action.GrowUnasked(var growth) -> of(growth, atRest);
      case Action.OrphanPods orphan ->
          Stream.of(Announcement.of(Reason.REPLACING_STATEFULSET, orphan.message()));
      case Action.Apply(var object) when atRest ->
          repaired("%s %s".formatted(object.getKind(), object.getMetadata().getName()));
      case Action.ChangeAuthorities _ ->
          Stream.of(
              Announcement.of(
                  Reason.CHANGING_AUTHORITIES,
                  "Took the next step to other authorities for certificates"));
      case Action.AnnotateClaim annotate
          when atRest && annotate.annotations().containsKey(Labels.FORMED) ->
          repaired("The record on PersistentVolumeClaim " + annotate.claim());
      case Action.Apply _,
          Action.CreateSuperuser _,
          Action.CreateCertificates _,
          Action.AnnotateClaim _,
          Action.TakeIn _,
          Action.AnswerBootstrap _,
          Action.RetryStart _,
          Action.Prune _ ->
          Stream.empty();
    };
  }

  private static Reason reason(Action.Reconfigure action) {
    if (!action.change().leaving().isEmpty()) {
      return Reason.MEMBER_REMOVED;
    }
    return action.from().server(action.member()).isPresent()
        ? Reason.MEMBERSHIP_REPAIRED
        : Reason.MEMBER_ADDED;
  }

  private static Stream<Announcement> repaired(String what) {
    return Stream.of(
        Announcement.of(
            Reason.OBJECT_REPAIRED,
            what + " had been changed or deleted; the operator restored it"));
  }
}

package dev.quorate.ensemble.status;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Computes the MembershipInSync condition: whether the committed dynamic configuration has the
 * members that the spec requires, with the right host names.
 */
final class MembershipCondition {
  private MembershipCondition() {}

  static ConditionValue evaluate(ConditionInput input) {
    if (input.ensemble().isEmpty()) {
      return ConditionValue.ofUnknown(
          Reason.INVALID_SPEC, "the desired members are unknown because the spec is invalid");
    }
    return switch (input.quorum().config()) {
      case Probed.Unknown<QuorumConfig>(String cause) ->
          ConditionValue.ofUnknown(
              Reason.MEMBERSHIP_UNKNOWN,
              (input.isStopped() ? "spec.stopped is true" : cause) + describeWaitingChange(input));
      case Probed.Known<QuorumConfig>(QuorumConfig committed) ->
          compare(input.ensemble().get(), committed, input.quorum());
    };
  }

  /** Without a leader, only the recorded members show that the spec asks for different ones. */
  private static String describeWaitingChange(ConditionInput input) {
    var recorded =
        input.state().recordedServers().stream()
            .filter(input.resourceNames()::isManaged)
            .map(ServerLine::id)
            .toList();
    if (!input.formed() || recorded.isEmpty()) {
      return "";
    }
    var text = new StringBuilder();
    for (Role role : Role.values()) {
      var members = new TreeSet<>(recorded.stream().filter(id -> id.role() == role).toList());
      var desired = input.ensemble().orElseThrow().desiredIds(role);
      if (!members.equals(desired)) {
        text.append(
            "; the recorded %ss are %s, but the spec requests %s, and that change waits for a quorum"
                .formatted(role.label(), members, desired));
      }
    }
    return text.toString();
  }

  private static ConditionValue compare(
      Ensemble ensemble, QuorumConfig committed, QuorumView quorum) {
    var resourceNames = ensemble.names();
    var membershipDrift = MembershipDrift.of(committed, quorum, resourceNames);
    List<String> differences = new ArrayList<>();
    for (Role role : Role.values()) {
      describeIdDifference(role, committed, quorum, ensemble).ifPresent(differences::add);
    }
    membershipDrift.misaddressed().stream()
        .map(server ->
            "%s has the entry %s in the dynamic configuration instead of %s"
                .formatted(
                    resourceNames.pod(server.id()),
                    server.render(),
                    MembershipDrift.desiredServerLine(resourceNames, server, committed).render()))
        .forEach(differences::add);
    membershipDrift.unmanaged().stream()
        .map(s -> MembershipDrift.removalAdvice(s, resourceNames))
        .forEach(differences::add);
    return differences.isEmpty()
        ? ConditionValue.ofTrue(Reason.MEMBERSHIP_IN_SYNC, "")
        : ConditionValue.ofFalse(
            reason(ensemble, committed, membershipDrift), String.join("; ", differences));
  }

  /**
   * Prefers differences that the operator resolves itself. Unmanaged servers come last, because
   * they need manual action.
   */
  private static Reason reason(
      Ensemble ensemble, QuorumConfig committed, MembershipDrift membershipDrift) {
    var changes =
        Stream.of(Role.values()).map(role -> MembershipDiff.of(role, committed, ensemble)).toList();
    if (changes.stream().anyMatch(c -> !c.surplus().isEmpty())) {
      return Reason.REMOVING_MEMBER;
    }
    if (!changes.stream().allMatch(MembershipDiff::isEmpty)) {
      return Reason.ADDING_MEMBER;
    }
    return membershipDrift.misaddressed().isEmpty()
        ? Reason.FOREIGN_MEMBER
        : Reason.MEMBERSHIP_DRIFT;
  }

  private static Optional<String> describeIdDifference(
      Role role, QuorumConfig committed, QuorumView quorum, Ensemble ensemble) {
    SortedSet<MemberId> managed = new TreeSet<>(committed.members(role));
    managed.removeAll(quorum.external());
    var desired = ensemble.desiredIds(role);
    return managed.equals(desired)
        ? Optional.empty()
        : Optional.of(
            "the %ss in the dynamic configuration are %s, but the spec requests %s"
                .formatted(role.label(), managed, desired));
  }
}

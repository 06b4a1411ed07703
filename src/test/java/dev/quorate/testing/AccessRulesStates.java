package dev.quorate.testing;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.quorum.AccessRulesStage;
import java.util.Optional;
import java.util.stream.IntStream;

/** Changes {@link ObservedStates} for tests of the members' access rules. */
public final class AccessRulesStates {
  private AccessRulesStates() {}

  /** Records the stage in the membership ConfigMap. */
  public static ObservedStates recorded(AccessRulesStage stage, ObservedStates states) {
    var old = states.build().knownMembership().orElseThrow();
    return states.membership(
        Probed.known(
            Optional.of(
                new RecordedMembership(
                    old.servers(),
                    old.formed(),
                    old.history(),
                    old.awaitsSecondVoter(),
                    old.adminOnLoopback(),
                    old.version(),
                    old.previousVersion(),
                    old.lastRunningVersion(),
                    old.assignedUsers(),
                    old.memberRecords(),
                    stage))));
  }

  /** Gives these members the pods of an earlier operator. */
  public static ObservedStates withOldPods(ObservedStates states, int... ids) {
    IntStream.of(ids).forEach(id -> states.change(id, member -> member.hasAccessRules = false));
    return notEnforcing(states, ids);
  }

  /** Lets the servers of these members report that they do not enforce. */
  public static ObservedStates notEnforcing(ObservedStates states, int... ids) {
    IntStream.of(ids)
        .forEach(id -> states.change(id, m -> m.enforcesAccessRules = Probed.known(false)));
    return states;
  }
}

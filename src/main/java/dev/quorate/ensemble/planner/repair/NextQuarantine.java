package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberRecords.Quarantine;
import dev.quorate.model.spec.Ensemble;
import java.util.TreeMap;

/**
 * Updates the record of quarantined members. A member enters it when a comparison proves that its
 * data differs. It leaves with its volume, or when a comparison clears it.
 */
public final class NextQuarantine {
  private NextQuarantine() {}

  public static Quarantine of(
      Ensemble ensemble, ObservedState state, DataComparisonResult comparison) {
    var recorded = state.memberRecords().quarantine();
    var volumes = new TreeMap<>(recorded.volumeUids());
    var released = new TreeMap<>(recorded.releasedPodUids());
    volumes
        .entrySet()
        .removeIf(entry -> !state.member(entry.getKey()).volumeUid().equals(entry.getValue()));
    for (var member : state.members().values()) {
      if (comparison.provesDivergenceOf(member)) {
        volumes.put(member.id(), comparison.evidence().get(member.id()).volumeUid());
        released.remove(member.id());
      } else if (volumes.containsKey(member.id()) && isCleared(ensemble, member, comparison)) {
        volumes.remove(member.id());
        member.pod().ifPresent(pod -> released.put(member.id(), pod.uid()));
      }
    }
    released
        .entrySet()
        .removeIf(entry -> !isUnready(state.member(entry.getKey()), entry.getValue()));
    return new Quarantine(volumes, released);
  }

  /**
   * Without digests, every transaction looks like a match, so only a rebuilt, ready member is
   * cleared.
   */
  private static boolean isCleared(
      Ensemble ensemble, ObservedMember member, DataComparisonResult comparison) {
    boolean hasDigests =
        Boolean.parseBoolean(ensemble.config().getOrDefault("digest.enabled", "true"));
    return comparison.cleared().contains(member.id())
        && comparison.verdict() != Verdict.DISPUTED
        && (hasDigests || member.pod().filter(PodFacts::ready).isPresent());
  }

  private static boolean isUnready(ObservedMember member, String podUid) {
    return member.pod().filter(pod -> pod.uid().equals(podUid) && !pod.ready()).isPresent();
  }
}

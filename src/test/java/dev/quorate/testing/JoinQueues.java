package dev.quorate.testing;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Creates states in which new members wait for their turn to join. */
public final class JoinQueues {
  private JoinQueues() {}

  /** Gives the members pods that have waited in the init container for an hour. */
  public static ObservedStates waiting(ObservedStates states, int... ids) {
    Map<MemberId, String> pods = new TreeMap<>();
    for (int id : ids) {
      addPod(states, id);
      pods.put(new MemberId(id), Ensembles.three().names().pod(new MemberId(id)));
    }
    return states.memberRecords(MemberRecords.NONE.with(new JoinQueue(pods, Map.of())));
  }

  /** Gives the member such a pod, which has not noticed yet that its turn has come. */
  public static ObservedStates started(ObservedStates states, int id, int secondsAgo) {
    addPod(states, id);
    var times = Map.of(new MemberId(id), ObservedStates.NOW.minusSeconds(secondsAgo).toString());
    return states.memberRecords(MemberRecords.NONE.with(new JoinQueue(Map.of(), times)));
  }

  private static void addPod(ObservedStates states, int id) {
    var created = ObservedStates.NOW.minus(Duration.ofHours(1));
    var container =
        new PodReadinessIssue.OtherContainer(
            JoinQueue.CONTAINER,
            true,
            false,
            new PodFacts.ContainerState.Running(true),
            Optional.empty(),
            0,
            Optional.of(created));
    states
        .creating(id)
        .podCreatedAt(id, created)
        .change(
            id,
            member -> {
              member.podReadinessIssue = Optional.of(container);
              member.ip = Optional.of("127.0.1." + id);
              member.unreadySince = Optional.of(created);
            });
  }
}

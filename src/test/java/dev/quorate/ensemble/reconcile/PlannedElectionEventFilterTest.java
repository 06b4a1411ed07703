package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which elections cause events. */
class PlannedElectionEventFilterTest {
  private static final ResourceID ZK = new ResourceID("zk", "ns");
  private static final Instant LEADER_LOST_AT = Instant.parse("2026-12-20T09:00:00Z");
  private static final String PLANNED_CAUSE = "restart by the operator";
  private static final String UNPLANNED_CAUSE = "leader's pod ended";

  private final PerClusterState memory = new PerClusterState();
  private final PlannedElectionEventFilter eventFilter = new PlannedElectionEventFilter(memory);

  @Test
  void electionDuringANormalRollingRestartIsSuppressed() {
    assertThat(published(1, PLANNED_CAUSE, Reason.QUORUM_UNKNOWN, Reason.QUORUM_UNKNOWN)).isEmpty();
    assertThat(published(2, PLANNED_CAUSE, Reason.NO_LEADER, Reason.NO_LEADER)).isEmpty();
    assertThat(
            published(
                3,
                PLANNED_CAUSE,
                Reason.LEADER_ELECTED,
                Reason.LEADER_ELECTED,
                Reason.QUORUM_RESTORED))
        .containsExactly(Reason.LEADER_ELECTED);
  }

  @Test
  void longElectionIsPublishedOnceAfterTheGracePeriod() {
    published(1, PLANNED_CAUSE, Reason.NO_LEADER, Reason.NO_LEADER);

    assertThat(published(29, PLANNED_CAUSE, Reason.NO_LEADER)).isEmpty();
    assertThat(published(30, PLANNED_CAUSE, Reason.NO_LEADER)).containsExactly(Reason.NO_LEADER);
    assertThat(published(33, PLANNED_CAUSE, Reason.NO_LEADER)).isEmpty();
    assertThat(published(40, PLANNED_CAUSE, Reason.LEADER_ELECTED, Reason.QUORUM_RESTORED))
        .containsExactly(Reason.QUORUM_RESTORED);
  }

  @Test
  void newOperatorProcessPublishesWhatThePreviousOneSuppressed() {
    assertThat(published(45, PLANNED_CAUSE, Reason.NO_LEADER)).containsExactly(Reason.NO_LEADER);
  }

  @Test
  void lossOfTheMajorityIsPublishedImmediately() {
    published(1, PLANNED_CAUSE, Reason.NO_LEADER, Reason.NO_LEADER);

    assertThat(published(2, PLANNED_CAUSE, Reason.QUORUM_LOST, Reason.QUORUM_LOST))
        .containsExactly(Reason.QUORUM_LOST);
    assertThat(published(9, PLANNED_CAUSE, Reason.LEADER_ELECTED, Reason.QUORUM_RESTORED))
        .containsExactly(Reason.QUORUM_RESTORED);
  }

  @Test
  void unplannedElectionIsPublishedImmediately() {
    assertThat(published(1, UNPLANNED_CAUSE, Reason.NO_LEADER, Reason.NO_LEADER))
        .containsExactly(Reason.NO_LEADER);
    assertThat(published(2, UNPLANNED_CAUSE, Reason.LEADER_ELECTED, Reason.QUORUM_RESTORED))
        .containsExactly(Reason.QUORUM_RESTORED);
  }

  private List<Reason> published(int seconds, String cause, Reason quorum, Reason... events) {
    return eventFilter
        .filter(
            ZK,
            List.of(events).stream().map(reason -> ClusterEvent.of(reason, "message")).toList(),
            status(cause, quorum),
            LEADER_LOST_AT.plusSeconds(seconds))
        .stream()
        .map(ClusterEvent::reason)
        .toList();
  }

  private static ZookeeperClusterStatus status(String cause, Reason quorum) {
    try {
      return JsonMapper.builder()
          .build()
          .readValue(
              """
              {"conditions": [{"type": "QuorumAvailable", "reason": "%s", "message": "as it is"}],
               "leaderHistory": [{"time": "%s", "from": "zk-1", "cause": "%s"}]}
              """
                  .formatted(quorum.text(), LEADER_LOST_AT, cause),
              ZookeeperClusterStatus.class);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }
}

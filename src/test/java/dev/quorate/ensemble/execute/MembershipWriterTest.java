package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.Ensembles;
import dev.quorate.zookeeper.session.AdminRejection;
import dev.quorate.zookeeper.session.AdminResult;
import dev.quorate.zookeeper.session.AdminSession;
import dev.quorate.zookeeper.session.Login;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every possible response of an ensemble to each of the three requests: reading the
 * configuration, reconfig and the barrier write.
 */
class MembershipWriterTest {
  private static final Optional<Login.Superuser> SUPERUSER =
      Optional.of(new Login.Superuser("s3cret", Optional.empty()));
  private static final QuorumConfig PLANNED_CONFIG = config(7, 1, 2, 3, 4);
  private static final QuorumConfig CHANGED_CONFIG = config(9, 1, 2, 3);
  private static final List<String> SERVERS = List.of("127.0.1.1:2181", "127.0.1.2:2181");
  private static final Action.Reconfigure LEAVE =
      new Action.Reconfigure(
          new MemberId(4),
          MembershipChange.leave(new MemberId(4)),
          PLANNED_CONFIG,
          SERVERS,
          "zk-3 leaves");
  private static final Action.RemovePods REMOVE =
      new Action.RemovePods(
          List.of(new MemberId(4)), Optional.empty(), new StatefulSet(), SERVERS, "zk-3 left");

  private final List<String> requests = new ArrayList<>();
  private AdminResult<QuorumConfig> committed = new AdminResult.Done<>(PLANNED_CONFIG);
  private AdminResult<QuorumConfig> reconfigResult = new AdminResult.Done<>(CHANGED_CONFIG);
  private AdminResult<Duration> barrierResult = new AdminResult.Done<>(Duration.ZERO);

  private static QuorumConfig config(long counter, Integer... voters) {
    var resourceNames = Ensembles.three().names();
    return new QuorumConfig(
        (1L << 32) + counter,
        Stream.of(voters)
            .map(id -> resourceNames.serverLine(new MemberId(id), Role.VOTER))
            .toList());
  }

  private final MembershipWriter writer =
      new MembershipWriter((servers, login) -> {
        requests.add("open " + servers + " as " + ((Login.Superuser) login).password());
        return new FakeAdminSession();
      });

  private final class FakeAdminSession implements AdminSession {
    @Override
    public AdminResult<QuorumConfig> committedConfig() {
      requests.add("read");
      return committed;
    }

    @Override
    public AdminResult<QuorumConfig> reconfigure(MembershipChange change, QuorumConfig read) {
      requests.add("reconfigure from " + read.versionHex());
      return reconfigResult;
    }

    @Override
    public AdminResult<Duration> barrier() {
      requests.add("barrier");
      return barrierResult;
    }

    @Override
    public void close() {
      requests.add("close");
    }
  }

  private static String text(WriteResult result) {
    return switch (result) {
      case WriteResult.Changed _ -> "changed";
      case WriteResult.Unchanged _ -> "unchanged";
      case WriteResult.Failed(Reason reason, String message) -> reason + ": " + message;
    };
  }

  @Test
  void reconfigReadsTheConfigAgainAndUsesItsVersion() {
    assertThat(text(writer.reconfigure(LEAVE, SUPERUSER))).isEqualTo("changed");
    assertThat(requests)
        .containsExactly(
            "open [127.0.1.1:2181, 127.0.1.2:2181] as s3cret",
            "read",
            "reconfigure from 100000007",
            "close");
  }

  @Test
  void reconfigIsNotSentIfTheCommittedConfigHasChanged() {
    committed = new AdminResult.Done<>(CHANGED_CONFIG);
    assertThat(text(writer.reconfigure(LEAVE, SUPERUSER)))
        .isEqualTo(
            "SituationChanged: change the membership (zk-3 leaves): skipped, because the dynamic"
                + " configuration has version 100000009 instead of the expected 100000007; the operator"
                + " will plan again");
    assertThat(requests).doesNotContain("reconfigure from 100000007").endsWith("close");
  }

  @Test
  void noSessionIsOpenedWithoutASuperuserPassword() {
    assertThat(text(writer.reconfigure(LEAVE, Optional.empty()))).startsWith("SuperuserRefused: ");
    assertThat(text(writer.commitBarrier(REMOVE, REMOVE.contacts(), Optional.empty())))
        .startsWith("SuperuserRefused: ");
    assertThat(requests).isEmpty();
  }

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(rejected(AdminRejection.BAD_VERSION), Reason.SITUATION_CHANGED),
        Arguments.of(rejected(AdminRejection.RECONFIG_IN_PROGRESS), Reason.SITUATION_CHANGED),
        Arguments.of(rejected(AdminRejection.THROTTLED), Reason.SITUATION_CHANGED),
        Arguments.of(rejected(AdminRejection.READ_ONLY), Reason.SITUATION_CHANGED),
        Arguments.of(rejected(AdminRejection.NEW_CONFIG_NO_QUORUM), Reason.RECONFIG_REFUSED),
        Arguments.of(rejected(AdminRejection.BAD_ARGUMENTS), Reason.RECONFIG_REFUSED),
        Arguments.of(rejected(AdminRejection.RECONFIG_DISABLED), Reason.RECONFIG_REFUSED),
        Arguments.of(rejected(AdminRejection.UNIMPLEMENTED), Reason.RECONFIG_REFUSED),
        Arguments.of(rejected(AdminRejection.UNREADABLE_CONFIG), Reason.RECONFIG_REFUSED),
        Arguments.of(rejected(AdminRejection.NO_AUTH), Reason.SUPERUSER_REFUSED),
        Arguments.of(new AdminResult.Unreachable<>("nobody"), Reason.MEMBER_UNREACHABLE),
        Arguments.of(new AdminResult.OutcomeUnknown<>("lost"), Reason.OUTCOME_UNKNOWN));
  }

  private static AdminResult<?> rejected(AdminRejection kind) {
    return new AdminResult.Rejected<>(kind, kind.explanation());
  }

  @ParameterizedTest
  @MethodSource("failures")
  @SuppressWarnings("unchecked")
  void failedReconfigIsReportedAndNotRetried(AdminResult<?> answer, Reason reason) {
    reconfigResult = (AdminResult<QuorumConfig>) answer;
    assertThat(text(writer.reconfigure(LEAVE, SUPERUSER))).startsWith(reason + ": ");
    assertThat(requests).filteredOn(r -> r.startsWith("reconfigure")).hasSize(1);
    assertThat(requests.getLast()).isEqualTo("close");
  }

  @ParameterizedTest
  @MethodSource("failures")
  @SuppressWarnings("unchecked")
  void reconfigIsNotSentIfTheConfigCannotBeRead(AdminResult<?> answer, Reason reason) {
    committed = (AdminResult<QuorumConfig>) answer;
    // No reconfig was sent, so the outcome cannot be unknown.
    var expectedReason = reason == Reason.OUTCOME_UNKNOWN ? Reason.MEMBER_UNREACHABLE : reason;
    assertThat(text(writer.reconfigure(LEAVE, SUPERUSER))).startsWith(expectedReason + ": ");
    assertThat(requests).noneMatch(r -> r.startsWith("reconfigure"));
  }

  @Test
  void barrierFailsWithoutASyncedVoter() {
    assertThat(text(writer.commitBarrier(REMOVE, List.of(), SUPERUSER)))
        .isEqualTo("MemberUnreachable: no synced voter is available to receive the request");
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("failures")
  @SuppressWarnings("unchecked")
  void failedBarrierIsReportedWithItsReason(AdminResult<?> answer, Reason reason) {
    barrierResult = (AdminResult<Duration>) answer;
    assertThat(text(writer.commitBarrier(REMOVE, REMOVE.contacts(), SUPERUSER)))
        .startsWith(reason + ": ");
  }
}

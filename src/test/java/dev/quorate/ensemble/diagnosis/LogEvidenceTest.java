package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the evidence that is found in logs. Unless noted otherwise, the lines were recorded from
 * ZooKeeper 3.9.5.
 */
class LogEvidenceTest {
  private static final String PAUSE =
      "2026-11-22T15:56:08.850Z WARN  [Thread-17] JvmPauseMonitor - Detected pause in JVM or host"
          + " machine (eg GC): pause of approximately 17675 ms, total pause: info level: 0, warn"
          + " level: 1";

  private static final String NO_CHANNEL =
      "2026-11-22T15:56:08.886Z WARN  [QuorumConnectionThread-[myid=1]-3] QuorumCnxManager - Cannot"
          + " open channel to %d at election address zk-1.zk-members.default.svc/127.163.67.7:3888";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SLOW_FSYNC | WARN  [SyncThread:1] FileTxnLog - fsync-ing the write ahead log in SyncThread:1 took 10381ms",
        "PAUSED | INFO  [Thread-17] JvmPauseMonitor - Detected pause in JVM or host machine (eg GC): pause of approximately 9925 ms",
        "DIVERGED | WARN  [QuorumPeer[myid=2](plain=127.130.213.8:2181)] DataTree - Message:Digests are not matching. Value is Zxid.",
        "SESSION_EXPIRED | INFO  [SessionTracker] ZooKeeperServer - Expiring session 0x10001c0d7910003, timeout of 10000ms exceeded",
        "CORRUPT | ERROR [main] QuorumPeer - Unable to load database on disk",
        "CORRUPT | java.io.IOException: No snapshot found, but there are log entries. Something is broken!",
        "CORRUPT | java.io.IOException: The accepted epoch, 2 is less than the current epoch, 3",
        "LOST_THREAD | ERROR [FollowerRequestProcessor:1] ZooKeeperCriticalThread - Severe unrecoverable error, from thread : F",
        "NAME_UNKNOWN | java.net.UnknownHostException: zk-2.zk-members.default.svc.cluster.local",
        "TOO_MANY_CONNECTIONS | ERROR [NIOServerCxnFactory.AcceptThread] ServerCnxnFactory - Too many connections 10 - max is 10",
        "OVERSIZE | java.io.IOException: Unreasonable length = 1048586",
        "AUTH_REFUSED | ERROR [epollEventLoopGroup-4-1] NettyServerCnxnFactory - Unsuccessful handshake with session 0x0",
        "AUTH_REFUSED | ERROR [epollEventLoopGroup-4-1] NettyServerCnxnFactory - Authentication failed for session 0x0",
        "AUTH_REFUSED | WARN  [NIOWorkerThread-1] EnsembleAuthenticationProvider - Unexpected ensemble name: ensemble name: a",
        "NOT_LISTED | java.lang.RuntimeException: My id 7 not in the peer list",
      })
  void zooKeeperLogLineMatchesItsSignature(LogSignature signature, String line) {
    assertThat(LogEvidence.scan("INFO [main] Something - else\n" + line).matches())
        .containsOnlyKeys(signature);
  }

  @ParameterizedTest
  @EnumSource(LogSignature.class)
  void everySignatureBelongsToARule(LogSignature signature) {
    assertThat(DiagnosticRules.findByName(signature.ruleName()))
        .hasValueSatisfying(rule -> assertThat(rule.check().isPerMember()).isTrue());
  }

  @Test
  void normalLogHasNoEvidence() {
    var log =
        """
        2026-11-22T15:56:08.850Z INFO  [main] QuorumPeer - Peer state changed: following - broadcast
        2026-11-22T15:56:09.000Z INFO  [main] Learner - Learner received UPTODATE message
        """;
    assertThat(LogEvidence.scan(log)).isEqualTo(LogEvidence.NONE);
    assertThat(LogEvidence.scan("")).isEqualTo(LogEvidence.NONE);
  }

  @Test
  void idsOfUnreachablePeersAreExtracted() {
    var evidence = LogEvidence.scan(NO_CHANNEL.formatted(2) + "\n" + NO_CHANNEL.formatted(3));
    var matches = evidence.matchesOf(LogSignature.PEER_UNREACHABLE).orElseThrow();
    assertThat(matches.lineCount()).isEqualTo(2);
    assertThat(matches.numbers()).containsExactly(2, 3);
  }

  @Test
  void laterElectionClearsUnreachablePeerEvidence() {
    assertThat(LogEvidence.scan(NO_CHANNEL.formatted(2)).canBeCleared()).isTrue();
    assertThat(LogEvidence.scan(PAUSE).canBeCleared()).isFalse();
    var elected = "QuorumPeer[myid=1] Learner - FOLLOWING - LEADER ELECTION TOOK - 270 MS";
    assertThat(LogEvidence.scan(NO_CHANNEL.formatted(2) + "\n" + elected))
        .isEqualTo(LogEvidence.NONE);
  }

  @Test
  void numberTooLongForAServerIdIsIgnored() {
    var matches = LogEvidence.scan("Cannot open channel to 99999999999999 at election address x");
    assertThat(matches.matchesOf(LogSignature.PEER_UNREACHABLE).orElseThrow().numbers()).isEmpty();
  }

  @Test
  void matchCountIsDescribedInThreeCoarseSteps() {
    Set<String> descriptions =
        IntStream.rangeClosed(1, 40)
            .mapToObj(n -> LogEvidence.scan((PAUSE + "\n").repeat(n)).evidenceFor("LongPauses"))
            .map(matches -> matches.orElseThrow().describe().replaceAll(":.*", ""))
            .collect(Collectors.toSet());
    assertThat(descriptions)
        .containsExactlyInAnyOrder("logged once", "logged several times", "logged many times");
  }

  @Test
  void firstReportedExcerptIsKept() {
    var first = LogEvidence.scan(PAUSE);
    var later = LogEvidence.scan(PAUSE.replace("17675", "9"));
    assertThat(later.keepingExcerptsOf(first)).isEqualTo(first);
    assertThat(LogEvidence.NONE.keepingExcerptsOf(first)).isEqualTo(LogEvidence.NONE);
  }

  @Test
  void secretsAreMaskedInExcerpts() {
    var matches =
        LogEvidence.scan(PAUSE + " password=hunter2").evidenceFor("LongPauses").orElseThrow();
    assertThat(matches.describe()).contains("password=***").doesNotContain("hunter2");
  }

  @Test
  void longExcerptIsTruncated() {
    var matches =
        LogEvidence.scan(PAUSE + "x".repeat(1000)).evidenceFor("LongPauses").orElseThrow();
    assertThat(matches.excerpt()).hasSize(400).endsWith("…");
  }

  @Test
  void logOfMissingMemberIsRequestedButUnrelatedLinesAreNotQuoted() {
    var driver =
        new DiagnosisDriver()
            .addSamplesForMinutes(
                3,
                () ->
                    EnsembleSampleBuilder.healthy()
                        .withState(s -> s.electing(3))
                        .withLog(3, PAUSE));
    assertThat(driver.problems()).contains("MemberMissing of zk-2");
    assertThat(driver.problem("MemberMissing").message()).doesNotContain("logged");
    assertThat(driver.diagnosis().membersNeedingLogs().keySet())
        .extracting(id -> id.value())
        .containsExactly(3);
  }

  @Test
  void peerUnreachableExplainsMemberMissing() {
    var driver =
        new DiagnosisDriver()
            .addSamplesForMinutes(
                3,
                () ->
                    EnsembleSampleBuilder.healthy()
                        .withState(s -> s.electing(3))
                        .withLog(3, NO_CHANNEL.formatted(2)));
    assertThat(driver.rootCause().orElseThrow().reason()).isEqualTo("PeerUnreachable");
    assertThat(driver.problem("PeerUnreachable").message())
        .startsWith("zk-2 cannot reach another running member (unreachable: zk-1; logged once: ")
        .contains("Cannot open channel to 2");
    assertThat(driver.problem("MemberMissing").consequenceOf()).contains("PeerUnreachable");
  }

  @Test
  void noLogsAreRequestedForAHealthyEnsemble() {
    assertThat(
            new DiagnosisDriver()
                .addSamplesForMinutes(20, () -> EnsembleSampleBuilder.healthy(1))
                .diagnosis()
                .membersNeedingLogs())
        .isEmpty();
  }
}

package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The diagnostic rules for client sessions and connections: expiry, churn, limits, imbalance,
 * authentication failures, bursts of watch events, and clients that did not reconnect.
 */
public final class SessionRules {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration BASELINE_WINDOW = Duration.ofMinutes(10);
  private static final Duration RESTART_GRACE_PERIOD = Duration.ofMinutes(2);
  private static final double MIN_CONNECTION_RATE = 5;
  private static final double MIN_WATCH_RATE = 100;
  private static final double MIN_CONNECTIONS = 100;
  private static final double MIN_EPHEMERAL_CHANGE = 50;
  private static final double LOG_TAIL_MINUTES = 5;
  private static final int MAX_LISTED_CLIENTS = 5;

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D26", "WatchStorm", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "sends bursts of watch notifications",
                  "One change notifies very many clients simultaneously, which delays all other"
                      + " requests",
                  "Find the znode that many clients watch. Split it into several znodes, or"
                      + " reduce the number of clients that watch it",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "watch notification rate relative to the previous minutes",
                          "times",
                          SessionRules::watchSurge)
                      .above(10)),
          rule("D27", "EphemeralSurge", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "gained or lost many ephemeral znodes within a minute",
                  "Locks, leader elections and service registrations of your applications may"
                      + " have changed their owners",
                  "Check whether client applications were redeployed or lost their sessions",
                  SuggestedCommands.ALL_LOGS)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.ofLeader(
                          "change in ephemeral znodes within a minute",
                          "%",
                          SessionRules::ephemeralChangePercent)
                      .above(30)),
          rule("D28", "SessionsExpiring", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "expires many client sessions",
                  "The clients lose their ephemeral znodes, which hold their locks, leader roles"
                      + " and service registrations",
                  "Check this member for JVM pauses and slow disks, and check the clients for"
                      + " pauses. Increase client session timeouts that are only a few seconds long",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "sessions expired per second",
                          "",
                          (samples, m) ->
                              samples.rate(m, DiagnosticMetric.SESSIONS_EXPIRED, MINUTE))
                      .above(1))
              .causing("EphemeralSurge"),
          rule("D29", "ConnectionChurn", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "receives far more new connections than in the previous minutes",
                  "Each new session is a write that the leader must process, which delays other"
                      + " clients",
                  "Look for clients that crash or reconnect in a loop",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "connection rate relative to the previous minutes",
                          "times",
                          SessionRules::connectionSurge)
                      .above(10))
              .causing("ConnectionLimit"),
          rule("D30", "ConnectionLimit", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "rejects client connections because a connection limit is reached",
                  "Some clients cannot connect to this member",
                  "Find the client that opens too many connections, or increase"
                      + " spec.config.maxClientCnxns. This limit applies per IP address, so clients"
                      + " behind NAT share it. If you have set maxCnxns, check that total too",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.criticalAfter(20),
                  ThresholdMeasure.perMember(
                          "rejected connections per minute", "", SessionRules::rejectedConnections)
                      .above(0))
              .causing("MemberMissing", "ProbeFails"),
          rule("D31", "ConnectionImbalance", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "has most client connections on one member",
                  "That member handles most of the load, and most clients must reconnect if it"
                      + " fails",
                  "Configure the clients with the addresses of all members, and make them"
                      + " reconnect",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20),
                  ThresholdMeasure.ofEnsemble(
                          "connections of the busiest voter relative to the average",
                          "times",
                          SessionRules::connectionImbalance)
                      .above(2)),
          rule("D34", "AuthFailures", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "rejects client authentication attempts",
                  "A client is misconfigured, or an unauthorized client is trying to connect",
                  "Find the client whose TLS handshake or certificate is rejected. If spec.config sets"
                      + " ensembleAuthName, also check the name that clients send. Wrong digest"
                      + " passwords do not cause this problem; ACLs reject those clients with NoAuth",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "authentication failures per minute", "", SessionRules::authFailures)
                      .above(5)),
          // A Java client gives up after one failed login, so a single failure is a problem.
          rule("D59", "SaslLoginFailures", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "rejects SASL logins",
                  "These clients cannot use the ensemble. A Java client does not try again until"
                      + " it is restarted",
                  "Find the cause and the client's address in the member's log. Correct the"
                      + " password, principal, keytab or clock, and restart the client",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "failed SASL logins per minute",
                          "",
                          (samples, m) ->
                              samples.increase(m, DiagnosticMetric.SASL_LOGIN_FAILURES, MINUTE))
                      .above(0)),
          rule("D55", "ClientsMissing", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "has clients that did not reconnect after an election, a restart or a session expiry",
                  "Their sessions have ended, so they have lost their locks and service"
                      + " registrations. The applications may not have noticed this",
                  "Check the logs of these clients, and the network between them and the members."
                      + " Restart clients that do not open a new session automatically",
                  SuggestedCommands.CLIENTS)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.clearingImmediately(),
                  new RuleCheck.OfEnsemble(SessionRules::checkMissingClients)));

  private SessionRules() {}

  private static Evaluation checkMissingClients(RecentSamples samples) {
    var clients = samples.latest().missingClients();
    if (clients.isEmpty()) {
      return Evaluation.noMatch();
    }
    var listed = clients.stream().limit(MAX_LISTED_CLIENTS).toList();
    var evidence = listed.stream().map(MissingClient::describe).collect(Collectors.joining("; "));
    return new Evaluation.Match(
            Severity.WARNING, clients.size() > listed.size() ? evidence + "; and more" : evidence)
        .withClients(listed.stream().map(MissingClient::address).toList());
  }

  /** All members have the same ephemeral znodes, so the leader's count is enough. */
  private static OptionalDouble ephemeralChangePercent(RecentSamples samples, MemberSample leader) {
    var now = leader.metric(DiagnosticMetric.EPHEMERALS);
    var earlier = samples.oldestValue(leader, DiagnosticMetric.EPHEMERALS, MINUTE);
    if (now.isEmpty() || earlier.isEmpty()) {
      return OptionalDouble.empty();
    }
    double change = Math.abs(now.getAsDouble() - earlier.getAsDouble());
    return OptionalDouble.of(
        change <= MIN_EPHEMERAL_CHANGE
            ? 0
            : 100 * change / Math.max(MIN_EPHEMERAL_CHANGE, earlier.getAsDouble()));
  }

  /**
   * Returns 0 shortly after a member has restarted, because its clients then connect to the other
   * members.
   */
  private static OptionalDouble connectionSurge(RecentSamples samples, MemberSample member) {
    return samples.countMembersStartedDuring(
                member, DiagnosticMetric.CONNECTION_REQUESTS, RESTART_GRACE_PERIOD)
            > 0
        ? OptionalDouble.of(0)
        : surgeFactor(samples, member, DiagnosticMetric.CONNECTION_REQUESTS, MIN_CONNECTION_RATE);
  }

  /**
   * ZooKeeper counts data watches and child watches separately, so this returns the larger surge.
   */
  private static OptionalDouble watchSurge(RecentSamples samples, MemberSample member) {
    return Stream.of(DiagnosticMetric.DATA_WATCHES_FIRED, DiagnosticMetric.CHILD_WATCHES_FIRED)
        .map(diagnosticMetric -> surgeFactor(samples, member, diagnosticMetric, MIN_WATCH_RATE))
        .flatMapToDouble(OptionalDouble::stream)
        .max();
  }

  /**
   * Returns the rate of the last minute divided by the rate of the minutes before it, or 0 if the
   * current rate is low.
   */
  private static OptionalDouble surgeFactor(
      RecentSamples samples,
      MemberSample member,
      DiagnosticMetric diagnosticMetric,
      double minRate) {
    var now = samples.rate(member, diagnosticMetric, MINUTE);
    var before = samples.rateBetween(member, diagnosticMetric, BASELINE_WINDOW, MINUTE);
    if (now.isEmpty() || before.isEmpty()) {
      return OptionalDouble.empty();
    }
    return now.getAsDouble() <= minRate
        ? OptionalDouble.of(0)
        : OptionalDouble.of(now.getAsDouble() / Math.max(minRate / 10, before.getAsDouble()));
  }

  /**
   * Excludes connections that clients dropped. They have a separate metric and do not indicate a
   * limit.
   */
  private static OptionalDouble rejectedConnections(RecentSamples samples, MemberSample member) {
    if (member.isOutOfConnections()) {
      return OptionalDouble.of(
          member.log().matchesOf(LogSignature.TOO_MANY_CONNECTIONS).orElseThrow().lineCount()
              / LOG_TAIL_MINUTES);
    }
    return samples.increase(member, DiagnosticMetric.CONNECTIONS_REJECTED, MINUTE);
  }

  private static OptionalDouble authFailures(RecentSamples samples, MemberSample member) {
    return samples.totalIncrease(
        member, MINUTE, DiagnosticMetric.AUTH_FAILED, DiagnosticMetric.ENSEMBLE_AUTH_FAILED);
  }

  /**
   * Compares only voters that report a count, because clients connect to observers by choice. At
   * least two such voters are needed, unless the ensemble has only one.
   */
  private static OptionalDouble connectionImbalance(RecentSamples samples) {
    var connections =
        samples.latest().members().values().stream()
            .filter(m -> samples.latest().voters().contains(m.id()))
            .map(m -> m.metric(DiagnosticMetric.CONNECTIONS))
            .flatMapToDouble(OptionalDouble::stream)
            .summaryStatistics();
    if (connections.getCount() < 2 && samples.latest().voters().size() != 1) {
      return OptionalDouble.empty();
    }
    return connections.getSum() <= MIN_CONNECTIONS
        ? OptionalDouble.of(0)
        : OptionalDouble.of(connections.getMax() / connections.getAverage());
  }
}

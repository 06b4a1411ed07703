package dev.quorate.ensemble.planner.migration;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the preconditions of a migration ({@code spec.migrateFrom}). No object is created until
 * all source servers are synced and able to accept new members. The operator then records from the
 * start that the ensemble has had a quorum, so that no managed member ever votes with an empty
 * database (invariant I7).
 */
public final class MigrationChecks {
  private MigrationChecks() {}

  /** Returns empty if normal planning can proceed. */
  public static Optional<Blocker> findBlocker(Ensemble ensemble, ObservedState state) {
    var recorded = state.membership().ifKnown().flatMap(record -> record);
    if (ensemble.names().origin().migration().isEmpty()) {
      return recorded.flatMap(record -> checkNotAbandoned(ensemble, record));
    }
    boolean hasStarted = recorded.isPresent() || state.dataPvcs().anyMatch(DataPvcFacts::hasFormed);
    return hasStarted
        ? recorded
            .filter(_ -> !state.source().isMigrating())
            .flatMap(record -> checkNotAbandoned(ensemble, record))
        : checkCommandsAllowed(state)
            .or(() -> checkReconfigEnabled(state))
            .or(() -> checkAllVotersSynced(state))
            .or(() -> checkAllServersInSpec(ensemble, state))
            .map(MigrationChecks::blocked);
  }

  /**
   * If the spec stopped naming source servers that still vote, all new members would get votes
   * immediately while those servers keep running.
   */
  private static Optional<Blocker> checkNotAbandoned(Ensemble ensemble, RecordedMembership record) {
    var serverIdMapping = ensemble.names().serverIdMapping();
    var sourceVoters =
        record.servers().stream()
            .filter(s ->
                s.role() == Role.VOTER
                    && serverIdMapping.firstVoter() > 1
                    && serverIdMapping.ordinal(s.id()) < 0)
            .map(ServerLine::render)
            .toList();
    return sourceVoters.isEmpty()
        ? Optional.empty()
        : Optional.of(
            blocked(
                ("the migration is not finished, but spec.migrateFrom no longer"
                        + " lists %s; restore the previous spec.migrateFrom")
                    .formatted(String.join(", ", sourceVoters))));
  }

  /** Only a server with {@code reconfigEnabled} ever has a non-zero config version. */
  static Optional<String> checkReconfigEnabled(ObservedState state) {
    return findSourceProblem(
        state.source(),
        serving ->
            serving
                .config()
                .ifKnown()
                .filter(config -> config.version() == 0)
                .map(_ ->
                    "has a static configuration (reconfigEnabled must be true on every server)"));
  }

  private static Optional<String> checkCommandsAllowed(ObservedState state) {
    return findSourceProblem(
        state.source(),
        serving ->
            Stream.of(serving.config(), serving.sync())
                .flatMap(probed ->
                    probed instanceof Probed.Unknown<?>(String cause)
                        ? Stream.of(cause)
                        : Stream.empty())
                .findFirst()
                .map("must allow the four-letter-word commands conf and mntr (%s)"::formatted));
  }

  private static Optional<String> findSourceProblem(
      SourceEnsembleFacts source, Function<Serving, Optional<String>> check) {
    return source.servers().stream()
        .flatMap(server ->
            source.serving(server.id()).flatMap(check).stream()
                .map(problem ->
                    "%s %s; kubectl zk adopt check shows how to prepare the source ensemble"
                        .formatted(displayName(server), problem)))
        .findFirst();
  }

  /** Returns the name of a source server in messages. */
  static String displayName(ServerLine server) {
    return "server.%s (%s)".formatted(server.id(), server.host());
  }

  private static Optional<String> checkAllVotersSynced(ObservedState state) {
    return state.quorum().areAllVotersSynced()
        ? Optional.empty()
        : Optional.of(
            "the operator creates the new members when all servers in spec.migrateFrom are serving: "
                + QuorumSummary.format(state.quorum())
                + describeNotServing(state.source()));
  }

  /** Describes the source servers that are not serving, as a suffix for a message. */
  private static String describeNotServing(SourceEnsembleFacts source) {
    return source.servers().stream()
        .filter(server -> source.serving(server.id()).isEmpty())
        .map(server ->
            "; %s: %s"
                .formatted(
                    displayName(server), describeServerState(source.probeResult(server.id()))))
        .collect(Collectors.joining());
  }

  static String describeServerState(Probed<ServerFacts> probed) {
    return switch (probed) {
      case Probed.Unknown<ServerFacts>(String cause) -> cause;
      case Probed.Known<ServerFacts>(ServerFacts.NotServing _) ->
          "the server is running but not serving requests";
      case Probed.Known<ServerFacts> _ ->
          "the server is serving, but the leader has not confirmed that it is synced";
    };
  }

  /**
   * Reports a server in the committed configuration that is neither managed nor named in the spec.
   */
  static Optional<String> checkAllServersInSpec(Ensemble ensemble, ObservedState state) {
    var migration = ensemble.names().origin().migration().orElseThrow();
    return state.quorum().config().ifKnown().orElseThrow().servers().stream()
        .filter(server -> !migration.isSourceServer(server) && !ensemble.names().isManaged(server))
        .findFirst()
        .map(server ->
            ("the ensemble contains %s, which is missing from spec.migrateFrom.servers; add it"
                    + " there or, if it is an observer, remove it from the source ensemble")
                .formatted(server.render()));
  }

  private static Blocker blocked(String message) {
    return Blocker.of(Reason.MOVE_HELD, message);
  }
}

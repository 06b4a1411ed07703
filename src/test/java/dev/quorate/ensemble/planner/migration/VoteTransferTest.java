package dev.quorate.ensemble.planner.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Explores every path through a migration, with any one server down in every state. Each step
 * follows from the state alone, so an operator that restarts at any point takes the same step.
 */
class VoteTransferTest {

  /**
   * The state of a migration.
   *
   * @param running the source servers that have not been stopped
   */
  private record TransferState(
      List<MemberId> source, List<MemberId> target, Set<MemberId> voters, Set<MemberId> running) {

    static TransferState of(int sourceSize, int members) {
      var source = new ServerIdMapping(0).idsOfOrdinalRange(Role.VOTER, 0, sourceSize);
      return new TransferState(
          source,
          new ServerIdMapping(11).idsOfOrdinalRange(Role.VOTER, 0, members),
          Set.copyOf(source),
          Set.copyOf(source));
    }

    Set<MemberId> up() {
      return toSet(Stream.concat(running.stream(), target.stream()));
    }

    Optional<VoteTransfer.Step> step(boolean forward, Set<MemberId> down) {
      var up = toSet(up().stream().filter(id -> !down.contains(id)));
      var voteTransfer =
          new VoteTransfer(
              source,
              target,
              voters,
              toSet(voters.stream().filter(up::contains)),
              toSet(running.stream().filter(up::contains)),
              toSet(up.stream().filter(id -> !voters.contains(id))));
      return forward
          ? Optional.of(voteTransfer.nextForwardStep())
          : voteTransfer.nextRollbackStep();
    }

    TransferState after(VoteTransfer.Step step) {
      var now = new HashSet<>(voters);
      var runs = new HashSet<>(running);
      switch (step.kind()) {
        case ADD -> now.add(step.server());
        case REMOVE -> now.remove(step.server());
        case START -> runs.add(step.server());
        case STOP -> runs.remove(step.server());
        case AWAIT -> {}
      }
      return new TransferState(source, target, now, runs);
    }

    boolean isComplete() {
      return source.stream().noneMatch(voters::contains);
    }

    boolean commits(Set<MemberId> down) {
      return 2 * voters.stream().filter(id -> up().contains(id) && !down.contains(id)).count()
          > voters.size();
    }

    /**
     * Whether source servers with their original configuration can form a majority that lacks a
     * committed write.
     */
    boolean mayLoseAWrite() {
      int quorum = source.size() / 2 + 1;
      long withoutVote = running.stream().filter(id -> !voters.contains(id)).count();
      long others =
          voters.stream().filter(up()::contains).count() - Math.max(0, quorum - withoutVote);
      return running.size() >= quorum && 2 * others > voters.size();
    }
  }

  private static Set<MemberId> toSet(Stream<MemberId> ids) {
    return ids.collect(Collectors.toSet());
  }

  /**
   * Returns all reachable states, with changes of direction at any time and any one server
   * temporarily down.
   */
  private static Set<TransferState> reachable(TransferState first) {
    Set<TransferState> seen = new HashSet<>(Set.of(first));
    Deque<TransferState> queue = new ArrayDeque<>(seen);
    while (!queue.isEmpty()) {
      var transferState = queue.pop();
      var absences =
          Stream.concat(Stream.of(Set.<MemberId>of()), transferState.up().stream().map(Set::of));
      for (var down :
          absences
              .filter(gone -> transferState.commits(gone) && !transferState.isComplete())
              .toList()) {
        Stream.of(true, false)
            .flatMap(forward -> transferState.step(forward, down).stream())
            .map(transferState::after)
            .peek(next ->
                assertThat(next.commits(down))
                    .as("%s after %s without %s", next, transferState, down)
                    .isTrue())
            .filter(seen::add)
            .forEach(queue::add);
      }
    }
    return seen;
  }

  private static TransferState runToEnd(TransferState first, boolean forward) {
    var transferState = first;
    for (int steps = 0; steps < 40 && !transferState.isComplete(); steps++) {
      transferState =
          transferState.step(forward, Set.of()).map(transferState::after).orElse(transferState);
    }
    return transferState;
  }

  @Test
  void addingAllNewMembersFirstCouldLoseAWrite() {
    var transferState = TransferState.of(3, 3);
    for (var id : transferState.target().subList(0, 2)) {
      transferState = transferState.after(new VoteTransfer.Step(VoteTransfer.Kind.ADD, id));
    }

    assertThat(transferState.mayLoseAWrite()).isTrue();
  }

  @Test
  @Tag("slow")
  void migrationOfSevenServersFinishesFromEveryStateWithoutLoss() {
    migrationAndRollbackFinishFromEveryStateWithoutLoss(7, 7);
  }

  @ParameterizedTest
  @CsvSource({"3, 3", "3, 5", "4, 5", "5, 3", "5, 5"})
  void migrationAndRollbackFinishFromEveryStateWithoutLoss(int sourceSize, int members) {
    var first = TransferState.of(sourceSize, members);

    assertThat(reachable(first))
        .hasSizeGreaterThan(3 * sourceSize)
        .allSatisfy(transferState -> {
          if (transferState.voters().containsAll(transferState.running())) {
            assertThat(transferState.mayLoseAWrite()).isFalse();
          } else if (!transferState.isComplete()) {
            // A removed source server is running again. It must be stopped before anything else
            // happens.
            assertThat(transferState.step(true, Set.of()).orElseThrow().kind())
                .isEqualTo(VoteTransfer.Kind.STOP);
          }
          assertThat(runToEnd(transferState, true).isComplete()).isTrue();
          if (!transferState.isComplete()
              && transferState
                  .running()
                  .containsAll(
                      toSet(
                          transferState.source().stream()
                              .filter(transferState.voters()::contains)))) {
            assertThat(runToEnd(transferState, false)).isEqualTo(first);
          }
        });
  }
}

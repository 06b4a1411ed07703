package dev.quorate.ensemble.planner.cure;

import java.util.List;

/**
 * A problem of some voters. Member 2 leads an ensemble of three, as long as it can.
 *
 * @param affected server IDs
 */
record Incident(Problem problem, int voters, List<Integer> affected) {
  /** One follower of three voters. It is the last follower in the order of a rolling restart. */
  static Incident ofFollower(Problem problem) {
    return new Incident(problem, 3, List.of(3));
  }

  static Incident ofAll(Problem problem) {
    return new Incident(problem, 3, List.of(1, 2, 3));
  }

  static Incident ofOnlyVoter(Problem problem) {
    return new Incident(problem, 1, List.of(1));
  }

  /** With a quorum, without one, and with a single voter. */
  static List<Incident> ofAnyVoters(Problem problem) {
    return List.of(ofFollower(problem), ofAll(problem), ofOnlyVoter(problem));
  }

  @Override
  public String toString() {
    return "%d of %d voters %s".formatted(affected.size(), voters, problem);
  }
}

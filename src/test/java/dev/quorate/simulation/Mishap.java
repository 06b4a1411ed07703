package dev.quorate.simulation;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What goes wrong in one pass.
 *
 * @param at before which write, counted from 0; the writes before it succeed
 * @param kind what goes wrong there
 * @param meanwhile what happens to the world right before that write
 * @param silent members whose answers do not arrive
 * @param gray a member that reports itself as synced, but acknowledges nothing
 */
record Mishap(
    int at, Kind kind, UnaryOperator<World> meanwhile, Members silent, Optional<GrayFailure> gray) {
  enum Kind {
    /** Nothing, except what happens meanwhile. */
    NONE,
    /** The operator dies before it, or it is refused. */
    NOT_DONE,
    /** The API server rejects it, and accepts the later writes. */
    REJECTED,
    /** It is done, and the operator dies before it hears of it. */
    ANSWER_LOST,
    /** A reconfiguration reaches the leader only, which then fails. */
    LEADER_ALONE,
    /** It reaches everybody, and the leader fails before it commits. */
    LEADER_AND_ALL,
    /** It is under way while the operator has given up on it. */
    LATE
  }

  private static final int NEVER = Integer.MAX_VALUE;

  static final Mishap NO = deaf(Members.NONE);

  static Mishap of(int at, Kind kind) {
    return new Mishap(at, kind, UnaryOperator.identity(), Members.NONE, Optional.empty());
  }

  static Mishap meanwhile(int at, UnaryOperator<World> event) {
    return new Mishap(at, Kind.NONE, event, Members.NONE, Optional.empty());
  }

  static Mishap deaf(Members silent) {
    return new Mishap(NEVER, Kind.NONE, UnaryOperator.identity(), silent, Optional.empty());
  }

  static Mishap of(GrayFailure gray) {
    return new Mishap(NEVER, Kind.NONE, UnaryOperator.identity(), Members.NONE, Optional.of(gray));
  }
}

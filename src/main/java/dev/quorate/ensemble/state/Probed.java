package dev.quorate.ensemble.state;

import java.util.Optional;
import java.util.function.Function;

/**
 * A fact that was read, or the reason why it could not be read. Callers must never treat an unknown
 * fact as false or absent (invariant I2).
 */
public sealed interface Probed<T> {

  /** The fact was read. */
  record Known<T>(T value) implements Probed<T> {}

  /**
   * The fact could not be read.
   *
   * @param reason a human-readable explanation, for example {@code connection refused by
   *     10.1.2.3:2181}
   */
  record Unknown<T>(String reason) implements Probed<T> {}

  static <T> Probed<T> known(T value) {
    return new Known<>(value);
  }

  static <T> Probed<T> unknown(String reason) {
    return new Unknown<>(reason);
  }

  /**
   * Returns the value, or empty if it is unknown. Use this only where unknown and absent lead to
   * the same decision.
   */
  default Optional<T> ifKnown() {
    return switch (this) {
      case Known<T>(T value) -> Optional.of(value);
      case Unknown<T> _ -> Optional.empty();
    };
  }

  /** Transforms a known value. An unknown fact stays unknown, with the same reason. */
  default <R> Probed<R> map(Function<T, R> mapper) {
    return flatMap(value -> known(mapper.apply(value)));
  }

  /** Like {@link #map}, for a result that may itself be unknown. */
  default <R> Probed<R> flatMap(Function<T, Probed<R>> mapper) {
    return switch (this) {
      case Known<T>(T value) -> mapper.apply(value);
      case Unknown<T>(String reason) -> unknown(reason);
    };
  }
}

package dev.quorate.mistakes;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;

/** One row of the table of edits, whose header describes the components. */
record Edit(
    ObjectNode set,
    Outcome outcome,
    List<String> waits,
    Trace stays,
    boolean restarts,
    boolean permanent,
    boolean always,
    List<State> knownFault) {

  /**
   * What remains after a revert.
   *
   * @param paths a regular expression for the paths of a {@link Snapshot}
   * @param says the words with which the description of a field announces this
   */
  record Trace(String paths, String says) {}

  Edit {
    outcome = Objects.requireNonNullElse(outcome, Outcome.WORKS);
    waits = Objects.requireNonNullElse(waits, List.of());
    knownFault = Objects.requireNonNullElse(knownFault, List.of());
  }

  List<Schema.Field> fields(String kind) {
    return Schema.of(kind).fields().stream().filter(field -> Specs.has(set, field.path())).toList();
  }

  /** Whether the API server accepts the edit, and no member restarts for it. */
  boolean isTriedInStates(String kind) {
    return outcome.type() != Outcome.Type.REJECTED
        && !restarts
        && fields(kind).stream().allMatch(Schema.Field::changesWithoutRestart);
  }

  boolean mayRemain(String path) {
    return stays != null && path.matches(stays.paths());
  }

  String name(String kind) {
    return fields(kind).stream().map(Schema.Field::path).collect(joining(","));
  }
}

package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * One check of one row.
 *
 * @param mistake the JSON merge patch that turns the correct spec into the wrong one
 * @param knownFault whether the case has once failed, and therefore runs in every build
 */
record Case(
    Setup setup,
    String field,
    Check check,
    ObjectNode mistake,
    Outcome outcome,
    boolean knownFault) {

  boolean applies() {
    return outcome.type() != Outcome.Type.NOT_APPLICABLE;
  }

  ObjectNode wrongSpec() {
    return Specs.merge(setup.specFor(check), mistake);
  }

  /** Returns a name such as {@code ZookeeperCluster/tuned/jvm.heap/edit}. */
  @Override
  public String toString() {
    return "%s/%s/%s/%s".formatted(setup.kind(), setup.name(), field, check);
  }
}

package dev.quorate.mistakes;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.testing.Yaml;

/** What an ensemble is doing when a user edits a resource or deletes an object. */
enum State {
  RUNNING("running", "{}", ""),
  STOPPED("stopped", "{stopped: true}", "all members are stopped"),
  PAUSED("paused", "{paused: true}", "spec.paused is true"),
  REJECTED("rejected", "{jvm: {heap: 512Mi}}", "Stalled=True InvalidSpec"),
  HELD("held", "{rollout: {approval: Manual}, logging: {level: WARN}}", "WaitingForApproval"),
  /** A majority of the voters gets no node. */
  NO_QUORUM("noQuorum", "{}", "QuorumAvailable=False");

  private final String text;
  private final String patch;
  private final String report;

  State(String text, String patch, String report) {
    this.text = text;
    this.patch = patch;
    this.report = report;
  }

  /** Returns the fields that the ensemble has in this state. */
  ObjectNode patch() {
    return Yaml.parse(ObjectNode.class, "%s", patch);
  }

  /** Returns what the ensemble's status contains in this state. */
  String report() {
    return report;
  }

  /** Whether the status says that no edit of the ensemble is applied. */
  boolean suspendsEdits() {
    return this == PAUSED || this == REJECTED;
  }

  boolean servesClients() {
    return this != STOPPED && this != NO_QUORUM;
  }

  @JsonValue
  @Override
  public String toString() {
    return text;
  }
}

package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;

/** A manifest of the table of edits, with its rows. The table's header describes the components. */
record EditSetup(
    String name,
    String kind,
    ObjectNode ensemble,
    ObjectNode spec,
    List<Prerequisite> needs,
    List<String> ready,
    List<Edit> edits,
    List<Deletion> deletions,
    Dependency dependsOn) {

  /**
   * An object that a user deletes.
   *
   * @param object its kind and name, as the status writes them
   * @param waits texts with which the status may explain that a pod is missing
   */
  record Deletion(String object, boolean unwatched, List<String> waits, List<State> knownFault) {
    Deletion {
      waits = Objects.requireNonNullElse(waits, List.of());
      knownFault = Objects.requireNonNullElse(knownFault, List.of());
    }
  }

  /**
   * A setting of the members, without which the resource cannot work.
   *
   * @param set the edit of the ensemble that provides it
   * @param says what the resource reports while the members lack it
   */
  record Dependency(ObjectNode set, String says, boolean knownFault) {}

  EditSetup {
    kind = Objects.requireNonNullElse(kind, Setup.CLUSTER);
    ensemble = Objects.requireNonNullElseGet(ensemble, JsonNodeFactory.instance::objectNode);
    needs = Objects.requireNonNullElse(needs, List.of());
    ready = Objects.requireNonNullElse(ready, List.of("Ready=True"));
    edits = Objects.requireNonNullElse(edits, List.of());
    deletions = Objects.requireNonNullElse(deletions, List.of());
  }

  boolean isCluster() {
    return kind.equals(Setup.CLUSTER);
  }

  ObjectNode ensembleSpec() {
    return Specs.merge(Table.ensemble().put("replicas", 1), ensemble);
  }

  /** Returns the spec of the resource under test, before any edit. */
  ObjectNode firstSpec() {
    return isCluster() ? ensembleSpec() : spec.deepCopy();
  }

  @Override
  public String toString() {
    return kind + "/" + name;
  }
}

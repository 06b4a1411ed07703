package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * A correct manifest with its surroundings, which several rows share.
 *
 * @param spec includes the right values of all those rows
 * @param ready what the status contains when the correct manifest has taken effect
 * @param step the remaining step for every correction that the API server rejects
 */
record Setup(
    String name,
    String kind,
    ObjectNode spec,
    List<Prerequisite> needs,
    List<String> ready,
    Optional<Step> step) {

  static final String CLUSTER = "ZookeeperCluster";

  boolean isCluster() {
    return kind.equals(CLUSTER);
  }

  /** Returns the correct spec. Only an edit needs three voters, to have a quorum to keep. */
  ObjectNode specFor(Check check) {
    var result = spec.deepCopy();
    if (isCluster() && !result.has("replicas")) {
      result.put("replicas", check == Check.EDIT ? 3 : 1);
    }
    return result;
  }
}

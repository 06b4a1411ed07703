package dev.quorate.testing;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The sequences of pod statuses that {@code dev/node/record-pod-statuses} has recorded from a real
 * kubelet. Except for {@link #FIRST_START}, each begins with a ready pod whose server has restarted
 * once, after exit code 47.
 */
public enum RecordedPodStatuses {
  /** A new pod starts, its server exits with code 47, and then becomes ready. */
  FIRST_START,
  /** The server exits with code 137, and becomes ready again. */
  CRASH,
  /** The server exceeds its memory limit, and becomes ready again. */
  OOM_KILL,
  /** The server exits with code 1, and does so again after each start. */
  CRASH_LOOP,
  /** A client evicts the pod through the Eviction API. */
  API_EVICTION,
  /** The kubelet evicts the pod, because its emptyDir exceeds the size limit. */
  KUBELET_EVICTION,
  /** The node loses power, becomes unreachable, and returns before the pod is evicted. */
  NODE_REBOOT,
  /** The node loses power, and returns only after the pod has been evicted. */
  DEAD_NODE;

  /** The time at which each recording starts. */
  public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static final Path FOLDER = Path.of("src/test/resources/kubelet");

  /** Returns each version of the pod, in order. */
  public List<Pod> pods() {
    var template = statefulSet("zk", "node", 300).getSpec().getTemplate();
    return lines().stream()
        .filter(line -> line.has("status"))
        .map(line ->
            new PodBuilder()
                .withNewMetadata()
                .withName("zk-0")
                .withUid("recorded")
                .withResourceVersion("1")
                .withCreationTimestamp(
                    START.minusSeconds(this == FIRST_START ? 0 : 3600).toString())
                .withDeletionTimestamp(line.at("/metadata/deletionTimestamp").textValue())
                .endMetadata()
                .withSpec(template.getSpec())
                .withStatus(Serialization.unmarshal(line.get("status").toString(), PodStatus.class))
                .build())
        .toList();
  }

  /** Returns whether the pod was removed from the API after its last version. */
  public boolean endsWithDeletion() {
    return lines().getLast().has("deleted");
  }

  /**
   * Returns the StatefulSet that was recorded.
   *
   * @param tolerationSeconds how long its pod stays on an unreachable node
   */
  public static StatefulSet statefulSet(String name, String node, int tolerationSeconds) {
    return Serialization.unmarshal(
        read("member.yaml")
            .replace("NAME", name)
            .replace("NODE", node)
            .replace("TOLERATION", Integer.toString(tolerationSeconds)),
        StatefulSet.class);
  }

  private List<JsonNode> lines() {
    return read(name().toLowerCase(Locale.ROOT).replace('_', '-') + ".jsonl")
        .lines()
        .map(line -> Serialization.unmarshal(line, JsonNode.class))
        .toList();
  }

  private static String read(String file) {
    try {
      return Files.readString(FOLDER.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

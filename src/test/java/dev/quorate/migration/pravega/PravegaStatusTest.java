package dev.quorate.migration.pravega;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Yaml;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that messages on a pravega resource say which of the two resources to change. */
class PravegaStatusTest {
  private final PravegaStatus status = new PravegaStatus(null, Instant.EPOCH);

  private String copyReady(String reason, String annotation) {
    status.copyReady(
        Yaml.parse(
            ZookeeperCluster.class,
            """
            metadata: {name: zk, namespace: ns, generation: 1, annotations: {%s: generation-2}}
            status:
              observedGeneration: 1
              conditions: [{type: Ready, status: "False", reason: %s, message: cause}]
            """,
            annotation,
            reason));
    return status.find(PravegaStatus.READY).orElseThrow().message();
  }

  @Test
  void blockedRestartNamesTheCommandThatCancelsIt() {
    assertThat(copyReady("RestartWouldLoseData", Labels.RESTART_AT))
        .startsWith("cause")
        .contains("triggerRollingRestart")
        .endsWith("kubectl annotate zkc zk -n ns " + Labels.RESTART_AT + "-");
    assertThat(copyReady("RestartWouldLoseData", "other")).isEqualTo("cause");
    assertThat(copyReady("RestartingMembers", Labels.RESTART_AT)).isEqualTo("cause");
  }

  @Test
  void hintForIgnoredFieldsNamesBothResources() {
    status.reportIgnored(List.of("spec.image"));

    assertThat(status.find(PravegaStatus.FIELDS_IGNORED).orElseThrow().message())
        .contains("ZookeeperCluster that this resource owns", "annotation", "on this resource");
  }
}

package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.status.StatusComputer;
import dev.quorate.model.Reason;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the status is still written while the CRD of an earlier release is installed. */
class UndeclaredStatusFieldsTest {
  private static final Instant NOW = ObservedStates.NOW;
  private static final ZookeeperClusterStatus CURRENT =
      status("{ready: 3/3, estimates: {}, blocked: [{reason: A}, {reason: B, subject: spec}]}");
  private static final ZookeeperClusterStatus DECLARED =
      status("{ready: 3/3, blocked: [{reason: A}, {reason: B}]}");

  private final UndeclaredStatusFields fields = new UndeclaredStatusFields();
  private final List<ZookeeperClusterStatus> written = new ArrayList<>();

  private static ZookeeperClusterStatus status(String yaml) {
    return Serialization.unmarshal("---\n" + yaml, ZookeeperClusterStatus.class);
  }

  private static KubernetesClientException rejection(String path) {
    return new KubernetesClientException(
        "failed to create typed patch object (ns/zk; Kind=ZookeeperCluster): .status.%s: field not declared in schema"
            .formatted(path));
  }

  private void writeWithOldCrd(ZookeeperClusterStatus status) {
    if (status.estimates() != null) {
      throw rejection("estimates");
    }
    if (status.blocked().getLast().subject() != null) {
      throw rejection("blocked[1].subject");
    }
    written.add(status);
  }

  @Test
  void statusIsWrittenWithoutTheUndeclaredFields() {
    fields.write(CURRENT, NOW, this::writeWithOldCrd);

    assertThat(written).containsExactly(DECLARED);
  }

  /** Otherwise the status would always differ from the stored one, and be written again. */
  @Test
  void undeclaredFieldsAreOmittedForAnHour() {
    fields.write(CURRENT, NOW, this::writeWithOldCrd);

    assertThat(fields.removeFrom(CURRENT, NOW.plus(Duration.ofMinutes(59)))).isEqualTo(DECLARED);
    assertThat(fields.removeFrom(CURRENT, NOW.plus(Duration.ofHours(1)))).isEqualTo(CURRENT);
  }

  @Test
  void otherFieldsKeepTheirValues() {
    fields.write(CURRENT, NOW, this::writeWithOldCrd);
    var summary =
        Plans.reconciliation(Ensembles.three(), ObservedStates.healthy(3), Reason.ENSEMBLE_READY);
    var status = new StatusComputer().compute(null, 1, summary, NOW);

    assertThat(fields.removeFrom(status, NOW)).isEqualTo(status.withoutEstimates());
  }

  @ParameterizedTest
  @ValueSource(strings = {"forbidden", ".status.sasl: field not declared in schema"})
  void errorThatNoOmissionAvoidsIsThrown(String message) {
    var error = new KubernetesClientException(message);

    assertThatThrownBy(() ->
            fields.write(
                CURRENT,
                NOW,
                _ -> {
                  throw error;
                }))
        .isSameAs(error);
  }
}

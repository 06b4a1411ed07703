package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.state.VolumeFacts.Expansion;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses PVC statuses as Kubernetes reports them during a volume expansion. */
class VolumeReaderTest {

  private static VolumeFacts read(String status) {
    var pvc =
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data-zk-0, uid: u, resourceVersion: "7"}
        spec: {storageClassName: fast, resources: {requests: {storage: 20Gi}}}
        status: %s
        """
            .formatted(status);
    return VolumeReader.read(
        Serialization.unmarshal(pvc, PersistentVolumeClaim.class), new MemberId(1), "data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | {}                               | storageClassName: fast
          false | {}                               | volumeName: pv-1
          false | {}                               | dataSource: {kind: VolumeSnapshot, name: s}
          false | {}                               | dataSourceRef: {kind: Backup, name: b}
          false | {}                               | selector: {matchLabels: {disk: a}}
          false | {velero.io/restore-name: monday} | storageClassName: fast
          """)
  void onlyAPvcWithoutASourceOfDataCountsAsNeverBound(
      boolean neverBound, String labels, String field) {
    var pvc =
        Yaml.parse(
            PersistentVolumeClaim.class,
            """
            metadata: {labels: %s, annotations: {zookeeper.quorate.dev/created-for: uid template}}
            spec: {resources: {requests: {storage: 1Gi}}, %s}
            """,
            labels,
            field);

    assertThat(VolumeReader.read(pvc, new MemberId(1), "data").neverBoundOrigin().isPresent())
        .isEqualTo(neverBound);
  }

  @Test
  void unboundPvcHasNoCapacity() {
    assertThat(read("{phase: Pending}").capacity()).isEmpty();
    assertThat(read("{phase: Bound, capacity: {storage: 10Gi}}").capacity()).isPresent();
  }

  @Test
  void pendingFileSystemResizeIsReportedWithItsTime() {
    var expansion =
        read("""
        {conditions: [{type: FileSystemResizePending, status: "True",
          lastTransitionTime: "2026-07-01T12:00:00Z"}]}\
        """)
            .expansion();
    assertThat(expansion)
        .isEqualTo(
            new Expansion(
                Optional.of(Instant.parse("2026-07-01T12:00:00Z")), Optional.empty(), false));
  }

  @Test
  void resizeErrorAndInfeasibleResizeAreReported() {
    var failed =
        read("{conditions: [{type: ControllerResizeError, status: \"True\", message: busy}]}");
    assertThat(failed.expansion())
        .isEqualTo(
            new Expansion(Optional.empty(), Optional.of("ControllerResizeError: busy"), false));
    var infeasible = read("{allocatedResourceStatuses: {storage: NodeResizeInfeasible}}");
    assertThat(infeasible.expansion().infeasible()).isTrue();
  }

  @Test
  void falseConditionIsIgnored() {
    assertThat(read("{conditions: [{type: NodeResizeError, status: \"False\"}]}").expansion())
        .isEqualTo(Expansion.none());
  }
}

package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.Command;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.model.kubernetes.Labels;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** The file system of a member fills up or becomes read-only. The tests do what the status says. */
class VolumeFaultsE2E extends WorkersTestBase {

  @BeforeAll
  void install() {
    setUpInNamespace("e2e-volume-faults");
  }

  @Test
  void fullVolumeOfTheLeaderIsExpanded(TestReporter reporter) throws Exception {
    startEnsembleOn("standard");
    var member = zk.leader();

    underLoad(
        reporter,
        clients -> {
          fill(member, "/data");
          awaitDoctor(reporter, "DiskFull", member, "spec.storage");
          awaitMoreWrites(clients);
          zk.patchSpec("{\"storage\":{\"data\":{\"size\":\"2Gi\"}}}");
        });

    assertThat(capacities()).isEqualTo("2Gi 2Gi 2Gi");
  }

  @Test
  void fullLogVolumeIsExpandedAutomatically(TestReporter reporter) throws Exception {
    startEnsembleWith("size: 1Gi\n      maxSize: 2Gi\n    log: {size: 1Gi, maxSize: 2Gi}");
    var member = zk.leader();
    underLoad(
        reporter,
        clients -> {
          fill(member, "/datalog");
          await(() -> assertThat(capacities()).isEqualTo("1Gi 1Gi 1Gi 2Gi 2Gi 2Gi"));
          awaitMoreWrites(clients);
        });
  }

  /** The exit of the server may end this command. */
  private void fill(String member, String folder) {
    cluster.tryKubectl(
        "",
        "-n",
        namespace(),
        "exec",
        member,
        "--",
        "bash",
        "-c",
        "cd %s; fallocate -l $(($(df -B1 --output=avail . | tail -1) - 2000000)) filler; cat /dev/zero >rest"
            .formatted(folder));
  }

  /** Lists the data volumes first, and then the log volumes. */
  private String capacities() {
    return kubectl("get", "pvc", "-o=jsonpath={.items[*].status.capacity.storage}");
  }

  @Test
  void memberWithAReadOnlyVolumeIsReplaced(TestReporter reporter) throws Exception {
    startEnsembleOn("local");
    var member = zk.leader();

    underLoad(
        reporter,
        clients -> {
          Command.run(
              "dev/node/break-volume",
              kubectl("get", "pvc", "data-" + member, "-o=jsonpath={.spec.volumeName}"));
          awaitDoctor(reporter, member, "volume is read-only", "replace the member");
          awaitMoreWrites(clients);
          kubectl("annotate", "pod", member, Labels.REPLACE + "=true");
        });
  }
}

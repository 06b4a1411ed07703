package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Labels;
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
          // The exit of the server may end this command.
          cluster.tryKubectl(
              "",
              "-n",
              namespace(),
              "exec",
              member,
              "--",
              "bash",
              "-c",
              "fallocate -l $(($(df -B1 --output=avail /data | tail -1) - 2000000)) /data/filler; cat /dev/zero >/data/rest");
          awaitDoctor(reporter, "DiskFull", member, "spec.storage");
          awaitMoreWrites(clients);
          zk.patchSpec("{\"storage\":{\"data\":{\"size\":\"2Gi\"}}}");
        });

    assertThat(kubectl("get", "pvc", "-o=jsonpath={.items[*].status.capacity.storage}"))
        .isEqualTo("2Gi 2Gi 2Gi");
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

package dev.quorate.ensemble.desired.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.testing.Ensembles;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the padding of a new transaction log is not enough to start the next snapshot. */
class LogPreallocationTest {
  @ParameterizedTest
  @CsvSource({
    "2Gi, 131072, , 25600",
    "2Gi, 1024, , 1024",
    "2Gi, 131072, 4194304, 131072",
    "2Gi, 131072, -1, 131072",
    "10Gi, 131072, , 131072"
  })
  void preallocationStaysBelowTheSnapshotThresholdWithoutARestart(
      String volume, String requested, String snapshotLimit, String effective) {
    var builder =
        Ensembles.of(3).storage(Ensembles.persistent(volume)).config("preAllocSize", requested);
    var ensemble =
        (snapshotLimit == null ? builder : builder.config("snapSizeLimitInKb", snapshotLimit))
            .build();

    assertThat(ZooCfg.of(ensemble, Security.NONE).lines()).contains("preAllocSize=" + effective);
    assertThat(FrozenRevisionInputs.zooCfg(ensemble, Security.NONE).lines())
        .contains("preAllocSize=" + requested);
  }
}

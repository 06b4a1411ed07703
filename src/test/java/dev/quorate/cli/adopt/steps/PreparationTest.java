package dev.quorate.cli.adopt.steps;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cli.adopt.source.Sources;
import dev.quorate.testing.SourceKind;
import org.junit.jupiter.api.Test;

/** Tests when a source may restart whose first server is a quorum on its own. */
class PreparationTest {
  private final Sources source = Sources.of(SourceKind.WEIGHTED);

  private void check() {
    Preparation.requireRemovableHierarchy(source.check().source());
  }

  @Test
  void dominantServerRestartsOnlyWithAPersistentVolume() {
    check();

    source.edit(set -> set.getSpec().getVolumeClaimTemplates().clear());

    assertThatThrownBy(this::check).hasMessageContaining("migrate-offline");
  }

  @Test
  void nothingRestartsIfTheWeightsWouldRemain() {
    source
        .server(server -> server.getCommand().clear())
        .env("ZOO_CFG_EXTRA", "dataDir=/store dataLogDir=/store group.1=1:2:3 weight.1=10");

    assertThatThrownBy(this::check).hasMessageContaining("remove the group.N and weight.N lines");
  }
}

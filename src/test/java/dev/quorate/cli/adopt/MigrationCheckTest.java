package dev.quorate.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.adopt.source.Sources;
import dev.quorate.testing.SourceKind;
import org.junit.jupiter.api.Test;

/** Tests the obstacles that only a migration to new members has. */
class MigrationCheckTest {
  @Test
  void governingServiceWithAnAddressForClientsIsABlocker() {
    var source =
        Sources.of(SourceKind.OFFICIAL_IMAGE)
            .prepared()
            .with(
                "{apiVersion: v1, kind: Service, metadata: {name: zk-headless}, spec: {clusterIP: 10.0.0.1, ports: [{port: 2181}]}}");

    assertThat(source.checkMigrationTo("new").blockers())
        .singleElement()
        .asString()
        .contains("Service zk-headless", "not headless");
  }
}

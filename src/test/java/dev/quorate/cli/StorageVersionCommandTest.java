package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which kinds {@code migrate-storage-version} rewrites. */
class StorageVersionCommandTest {
  @AutoClose private final ApiServerFixture served = new ApiServerFixture();
  @TempDir Path folder;

  private CliRunner.Output migrate() throws IOException {
    return CliRunner.using(served.kubeconfig(folder)).run("migrate-storage-version");
  }

  @Test
  void everyKindWithACrdIsRewritten() throws IOException {
    var kinds = new ArrayList<String>();
    try (var files = Files.newDirectoryStream(Path.of("crds"), "*.zookeeper.quorate.dev.yaml")) {
      for (var file : files) {
        var crd = served.client().resource(Files.readString(file)).create();
        kinds.add(((CustomResourceDefinition) crd).getSpec().getNames().getKind());
      }
    }

    assertThat(migrate().out().lines().map(line -> line.replaceFirst(":.*", "")))
        .contains("ZookeeperRestore")
        .containsExactlyInAnyOrderElementsOf(kinds);
  }

  @Test
  void missingCrdsAreReported() throws IOException {
    assertThat(migrate().err()).contains("No Quorate CRDs are installed");
  }
}

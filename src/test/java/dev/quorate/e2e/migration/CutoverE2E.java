package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.TestEnvironment;
import dev.quorate.testing.SourceKind;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * The shortest migration to new members with a rollback. {@link MigrationE2E} has the long ones.
 */
class CutoverE2E {
  /** A source that needs no preparation, and no image but that of the members. */
  private static final SourceInstallation SOURCE =
      new SourceInstallation(
          "cutover",
          "old",
          SourceKind.PULSAR.service("old"),
          (folder, namespace) -> {
            var manifests =
                SourceKind.PULSAR
                    .manifests(namespace, "old")
                    .replace("3.9.5", MigrationScenarios.TARGET_VERSION)
                    .replace("tickTime=2000", "tickTime=2000 reconfigEnabled=true");
            return "kubectl apply -n %s -f %s"
                .formatted(namespace, Files.writeString(folder.resolve("old.yaml"), manifests));
          });

  @Test
  void cutoverKeepsTheLastServerAndCanBeRolledBack(TestReporter reporter) throws Exception {
    try (var env = TestEnvironment.inNamespace("e2e-moving-in");
        var migration = new MigrationFixture(env.cluster(), SOURCE, "zk", false, reporter)) {
      migration.adopt("start " + migration.sourceAndTarget());

      migration.adopt("cutover --keep-last zk");
      assertThat(
              migration.source().kubectl("get", "statefulset/old", "-o=jsonpath={.spec.replicas}"))
          .isEqualTo("1");

      migration.adopt("rollback zk");
      migration.source().awaitServing();
      assertThat(migration.zk().condition("Ready")).isEqualTo("False FollowingSource");
      migration.assertGuaranteesKept();
    }
  }
}

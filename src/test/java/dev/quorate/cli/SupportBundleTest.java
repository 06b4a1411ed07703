package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.command.ExitCode;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.RequiresPosix;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the support archive is complete and readable, and contains none of the secrets that
 * the test plants.
 */
@Tag("slow")
@RequiresPosix
class SupportBundleTest {
  private static final String PLANTED_SECRET = "hunter2";

  @TempDir private Path folder;
  private ApiServerFixture served;
  private Path archive;
  private CliRunner cliRunner;

  @BeforeEach
  void createClusterWithSecrets() throws IOException {
    served = new ApiServerFixture().withCrds();
    served.withCluster("default", "zk", ClusterFactsFixture.of("ready").healthy());
    for (var object :
        List.of(
            "kind: Secret, metadata: {name: zk-superuser}, stringData: {password: %s}",
            "kind: ConfigMap, metadata: {name: zk-config-1}, data: {zoo.cfg: \"tickTime=2000\\nssl.keyStore.password=%s\\nsyncLimit=5\\n\"}")) {
      var resource =
          Yaml.parse(HasMetadata.class, "{apiVersion: v1, " + object + "}", PLANTED_SECRET);
      resource.getMetadata().setLabels(Labels.commonLabels("zk"));
      served.client().resource(resource).create();
    }
    var log =
        Files.writeString(
            folder.resolve("zk.log"), "first\npassword: " + PLANTED_SECRET + "\nlast\n");
    served.server().setPodRuntime((_, _, _, _) -> Optional.of(log));
    cliRunner = CliRunner.using(served.kubeconfig(folder));
    archive = folder.resolve("bundle.tar.gz");
  }

  @AfterEach
  void closeServer() {
    served.close();
  }

  private SortedMap<String, String> unpackArchive() throws IOException {
    return UnpackedArchive.of(archive, Files.createDirectory(folder.resolve("unpacked")));
  }

  @Test
  void bundleContainsAllExpectedFilesAndNoSecrets() throws IOException {
    var bundle = cliRunner.run("bundle", "zk", "--file", archive.toString());
    assertThat(bundle.err()).isEmpty();
    assertThat(bundle.exitCode()).isZero();

    var files = unpackArchive();
    assertThat(files)
        .containsKeys(
            "bundle/README.txt",
            "bundle/cluster.yaml",
            "bundle/status.txt",
            "bundle/doctor.txt",
            "bundle/events.txt",
            "bundle/objects/ConfigMap/zk-config-1.yaml",
            "bundle/objects/Pod/zk-0.yaml",
            "bundle/logs/zk-0/zookeeper.log",
            "bundle/logs/zk-2/zookeeper-previous.log",
            "bundle/words/zk-0/srvr.txt",
            "bundle/words/zk-2/conf.txt");
    assertThat(files.keySet()).noneMatch(name -> name.contains("superuser"));
    assertThat(files.values()).noneMatch(text -> text.contains(PLANTED_SECRET));
    assertThat(files.get("bundle/objects/ConfigMap/zk-config-1.yaml"))
        .contains("tickTime=2000", "ssl.keyStore.password=***", "syncLimit=5");
    assertThat(files.get("bundle/logs/zk-0/zookeeper.log"))
        .isEqualTo("first\npassword: ***\nlast\n");
    assertThat(served.server().requestLog().entries(e -> e.request().resource().equals("secrets")))
        .noneMatch(e -> e.request().verb().equals("get") || e.request().verb().equals("list"));
  }

  @Test
  void bundleContainsTheOperatorLog() throws IOException {
    createOperatorPod();
    cliRunner.run("bundle", "zk", "--file", archive.toString());
    assertThat(unpackArchive().get("bundle/operator/quorate-6f7d/quorate.log"))
        .isEqualTo("first\npassword: ***\nlast\n");
  }

  @Test
  void readmeListsTheOperatorLogWhenReadingItIsForbidden() throws IOException {
    createOperatorPod();
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(
                r -> r.namespace().equals("quorate-system") && r.resource().equals("pods"),
                new Fault.Reject(403, "Forbidden", "not for you"))) {
      cliRunner.run("bundle", "zk", "--file", archive.toString());
    }
    assertThat(unpackArchive().get("bundle/README.txt")).contains("operator log: not for you");
  }

  private void createOperatorPod() {
    served.withNamespace("quorate-system");
    served
        .client()
        .resource(
            Yaml.parse(
                Pod.class,
                """
                metadata: {name: quorate-6f7d, namespace: quorate-system}
                spec: {containers: [{name: quorate, image: quorate}]}
                """))
        .create();
  }

  @Test
  void archiveIsOwnerOnly() throws IOException {
    cliRunner.run("bundle", "zk", "--file", archive.toString());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(archive)))
        .isEqualTo("rw-------");
  }

  @Test
  void archiveNeverOverwritesAFile() {
    cliRunner.run("bundle", "zk", "--file", archive.toString());
    var again = cliRunner.run("bundle", "zk", "--file", archive.toString());
    assertThat(again.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(again.err()).contains("already exists. Choose a different name with --file.");
  }

  @Test
  void forbiddenObjectsAndLogsAreListedAsUnreadable() throws IOException {
    var forbidden = new Fault.Reject(403, "Forbidden", "not for you");
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(
                r -> r.resource().equals("configmaps") || r.subresource().equals("log"),
                forbidden)) {
      assertThat(cliRunner.run("bundle", "zk", "--file", archive.toString()).out())
          .contains("objects/ConfigMap: not for you", "logs/zk-0/zookeeper.log: not for you");
    }
    assertThat(unpackArchive().get("bundle/README.txt"))
        .contains("Could not be read:", "objects/ConfigMap: not for you");
  }

  @Test
  void bundleContainsTheLogsOfInitContainers() throws IOException {
    var pod =
        Yaml.parse(
            HasMetadata.class,
            "{apiVersion: v1, kind: Pod, metadata: {name: zk-3}, spec: {initContainers: [{name: restore, image: a}],"
                + " containers: [{name: zookeeper, image: a}]}}");
    pod.getMetadata().setLabels(Labels.commonLabels("zk"));
    served.client().resource(pod).create();

    cliRunner.run("bundle", "zk", "--file", archive.toString());

    assertThat(unpackArchive()).containsKey("bundle/logs/zk-3/restore.log");
  }
}

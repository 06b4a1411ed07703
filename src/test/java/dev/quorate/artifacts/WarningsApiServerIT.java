package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.apiserver.ControlPlane;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.ValidationCorpusFile;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the admission policies in {@code deploy/warnings} report mistakes that the CRD's
 * schema must accept.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WarningsApiServerIT {
  private ControlPlane controlPlane;
  private Kubectl kubectl;

  @BeforeAll
  void install() {
    controlPlane = ControlPlane.start();
    kubectl = new Kubectl(controlPlane.kubeconfig());
    kubectl.runOrFail("", "apply", "--server-side", "-k", "crds");
    Eventually.passes(() -> kubectl.runOrFail(annotated("old", "plan: maybe"), "apply", "-f", "-"));
    kubectl.runOrFail("", "apply", "-k", "deploy/warnings");
    Eventually.passes(() -> assertThat(kubectl.run("get", "zkc").exitCode()).isZero());
  }

  @AfterAll
  void stop() {
    controlPlane.close();
  }

  @Test
  void keyWithWrongCaseIsAcceptedWithAWarning() {
    Eventually.passes(() ->
        assertThat(apply("{ticktime: \"3000\", connectionMaxTokens: 10, tickTime: 2000}"))
            .contains(
                "spec.config: unknown keys are not written to zoo.cfg: ",
                "connectionMaxTokens",
                "ticktime",
                "; did you mean connection_throttle_tokens, tickTime?")
            .contains("zookeepercluster.zookeeper.quorate.dev/zk"));
  }

  @Test
  void everyForbiddenKeyGroupCausesAWarningWithItsReason() {
    for (var group : ValidationTables.fromClasspath().configKeys().refused()) {
      var key =
          group.prefixes().isEmpty() ? group.keys().getLast() : group.prefixes().getFirst() + "7";
      assertWarning(
          "{%s: x}".formatted(key), "%s: %s; %s".formatted(key, group.reason(), group.remedy()));
    }
  }

  @Test
  void invalidValuesCauseAWarningWithTheCause() {
    var range = ": is not an integer in the allowed range; use an integer from ";
    assertWarning("{cnxTimeout: \"60001\"}", "cnxTimeout" + range + "0 to 60000");
    assertWarning("{cnxTimeout: -1}", "cnxTimeout" + range + "0 to 60000");
    assertWarning("{cnxTimeout: 1.5}", "cnxTimeout" + range + "0 to 60000");
    assertWarning("{cnxTimeout: 5s}", "cnxTimeout" + range + "0 to 60000");
    assertWarning("{tcpKeepAlive: 1}", "tcpKeepAlive: is not a boolean; use true or false");
    assertWarning("{snapshotSizeFactor: half}", "snapshotSizeFactor: is not a number");
    assertWarning(
        "{admin.serverAddress: 10.0.0.1}", "admin.serverAddress: is not an allowed value");
    assertWarning("{leaderServes: no}", "leaderServes: this value ");
    assertWarning("{maxCnxns: 3}", "maxCnxns: this value ");
    assertWarning("{cnxTimeout: [1]}", "cnxTimeout: must be a string, a number or a boolean");
  }

  @Test
  void allMistakesAreReportedTogether() {
    Eventually.passes(() ->
        assertThat(
                apply(
                    "{cnxTimeout: -1, preAllocSize: 1, sslQuorum: true, nested: {a: 1}, typo: 1}"))
            .contains(
                "config.cnxTimeout: ",
                "config.preAllocSize: ",
                "config.sslQuorum: ",
                "config.nested: ",
                "zoo.cfg: typo;"));
  }

  private void assertWarning(String config, String message) {
    Eventually.passes(() ->
        assertThat(apply(config))
            .contains("The operator will reject this spec: spec.config." + message)
            .containsOnlyOnce("Warning"));
  }

  @Test
  void changedClusterRefOfAUserIsAcceptedWithAWarning() {
    var user = Manifests.user("default", "app", "Password, whenDeleted: Keep");
    Eventually.passes(
        () -> assertThat(kubectl.runOrFail(user, "apply", "-f", "-")).doesNotContain("Warning"));
    Eventually.passes(() ->
        assertThat(dryRun(user.replace("name: zk", "name: other")))
            .contains("spec.clusterRef: the user keeps its access", "configured")
            .containsOnlyOnce("Warning"));

    assertThat(dryRun(user.replace("zk, namespace: default", "zk"))).doesNotContain("Warning");
    assertThat(dryRun(user.replace("zk, namespace: default", "zk, namespace: b")))
        .contains("spec.clusterRef");

    var revoking = Manifests.user("default", "app", "Password");
    assertThat(dryRun(revoking.replace("name: zk", "name: other"))).contains("spec.clusterRef");
    kubectl.runOrFail(revoking, "apply", "-f", "-");
    assertThat(dryRun(revoking.replace("name: zk", "name: other"))).doesNotContain("Warning");
  }

  private String dryRun(String manifest) {
    return kubectl.runOrFail(manifest, "apply", "--dry-run=server", "-f", "-");
  }

  @Test
  void knownKeysCauseNoWarning() {
    Eventually.passes(() -> assertThat(apply("{nonsense: 1}")).contains("nonsense"));

    assertThat(apply("{tickTime: 2000, tcpKeepAlive: true, 4lw.commands.whitelist: stat}"))
        .doesNotContain("Warning");
    assertThat(
            apply(
                "{admin.serverAddress: 0.0.0.0, autopurge.purgeInterval: 30m, cnxTimeout: '0x10', maxCnxns: null, preAllocSize: '64', pathStats.sampleRate: 0.00001}"))
        .doesNotContain("Warning");
  }

  static Stream<ValidationCorpusFile> newResourcesThatTheCrdAccepts() {
    return ValidationCorpusFile.all()
        .filter(file ->
            file.before().isEmpty() && file.expectedFromApiServer().equals(List.of("accepted")))
        .filter(file ->
            !file.isInvalid()
                || file.reasonForDifference().orElse("").contains("admission policy"));
  }

  @ParameterizedTest
  @MethodSource("newResourcesThatTheCrdAccepts")
  void policyPredictsARejectionOnlyForInvalidResources(ValidationCorpusFile file)
      throws IOException {
    var resource = new YAMLMapper().readValue(file.after(), ObjectNode.class);
    resource.withObject("/metadata").put("name", "corpus");

    Eventually.passes(() -> {
      var output =
          kubectl.runOrFail(
              resource.toString(), "create", "--dry-run=server", "--validate=false", "-f", "-");
      assertThat(output.contains("The operator will reject this spec"))
          .as(output)
          .isEqualTo(file.isInvalid());
    });
  }

  /** The messages are those that the operator would report later. */
  @Test
  void invalidAnnotationValueIsRejected() {
    assertRejected(
        "plan: \"yes\"", "plan: \"yes\" is not \"true\" or \"false\"; use \"true\" to review");
    assertRejected(
        "restart-at: after lunch",
        "restart-at: \"after lunch\" is not 1 to 64 printable ASCII characters");
    assertRejected(
        "renew-authorities: 2026-01-31", "renew-authorities: \"2026-01-31\" is not a timestamp");
    assertRejected(
        "recover-from: other-0", "\"other-0\" does not start with the name of a voter's pod; use");
    assertRejected(
        "restore: Nightly", "restore: \"Nightly\" does not start with a valid backup name");
    assertRejected("restore: nightly", "requires spec.restoreFrom.storage; set that field");
    assertRejected(
        "{recover-from: new-0, restore: nightly}", "cannot be combined with the annotation");
  }

  private void assertRejected(String annotations, String message) {
    Eventually.passes(() -> {
      var output =
          kubectl.runWithInput(
              annotated("new", annotations), "apply", "--dry-run=server", "-f", "-");
      assertThat(output.text()).contains("metadata.annotations.zookeeper.quorate.dev/", message);
      assertThat(output.exitCode()).isEqualTo(1);
    });
  }

  @Test
  void validAndPreexistingAnnotationsAreAccepted() {
    assertRejected("plan: \"yes\"", "is not \"true\" or \"false\"");
    for (var valid :
        List.of(
            "{plan: \"true\", restart-at: \"2026-01-31T12:00:00Z\", refuse-plaintext: \"true\"}",
            "renew-authorities: \" 2026-01-31t12:00+01:00 \"",
            "recover-from: new-8 2026-01-31T12:00:00Z")) {
      kubectl.runOrFail(annotated("new", valid), "apply", "--dry-run=server", "-f", "-");
    }

    kubectl.runOrFail("", "annotate", "zkc", "old", "example.com/plan=maybe");
    kubectl.runOrFail("", "scale", "zkc/old", "--replicas=5");
    assertThat(
            kubectl.run("annotate", "zkc", "old", "--overwrite", Labels.PLAN + "=perhaps").text())
        .contains("\"perhaps\" is not \"true\" or \"false\"");
  }

  private static String annotated(String name, String annotations) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata: {name: %s, annotations: {%s}}
    spec: {storage: {data: {size: 10Gi}}}
    """
        .formatted(
            name,
            annotations.replaceAll("[{}]", "").replaceAll("(^|, )", "$1zookeeper.quorate.dev/"));
  }

  private String apply(String config) {
    return kubectl.runOrFail(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: zk}
        spec: {config: %s, storage: {data: {size: 10Gi}}}
        """
            .formatted(config),
        "apply",
        "--server-side",
        "--force-conflicts",
        "-f",
        "-");
  }
}

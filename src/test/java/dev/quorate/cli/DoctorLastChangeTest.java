package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when {@code doctor} blames the last spec change, before the ensemble is Stalled. */
@Tag("slow")
class DoctorLastChangeTest {
  @AutoClose private ApiServerFixture served;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          true  | new | conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]
          true  | new | containerStatuses: [{name: zookeeper, state: {terminated: {exitCode: 137}}}]
          true  | new | containerStatuses: [{name: zookeeper, state: {waiting: {reason: ErrImagePull}}}]
          true  | new | containerStatuses: [{name: zookeeper, ready: false, restartCount: 1, state: {running: {}}}]
          false | new | containerStatuses: [{name: zookeeper, ready: false, restartCount: 0, state: {running: {}}}]
          false | new | containerStatuses: [{name: zookeeper, state: {waiting: {reason: ContainerCreating}}}]
          false | new | initContainerStatuses: [{name: init, state: {terminated: {exitCode: 0}}}]
          false | old | containerStatuses: [{name: zookeeper, state: {terminated: {exitCode: 137}}}]
          """)
  void changeIsNamedOnceAMemberWithItCannotRun(
      boolean isNamed, String revision, String status, @TempDir Path folder) throws IOException {
    var history =
        "[{revision: new, time: '2026-07-01T12:06:00Z', changed: ['pod.spec.containers[zookeeper].image']}]";
    served =
        new ApiServerFixture()
            .withCrds()
            .withCluster(
                "default",
                "zk",
                ClusterFactsFixture.of("restarting-a-member")
                    .healthy()
                    .withStatusField("configurationHistory", history));
    var pod =
        served
            .client()
            .pods()
            .inNamespace("default")
            .withName("zk-2")
            .edit(member -> {
              member.getMetadata().setAnnotations(Map.of(Labels.REVISION, revision));
              return member;
            });
    pod.setStatus(Yaml.parse(PodStatus.class, "{%s}", status));
    served.client().resource(pod).updateStatus();

    var context =
        CliRunner.silentContext(Map.of("KUBECONFIG", served.kubeconfig(folder).toString()));
    try (var apiConnection = ApiConnection.open(new ClusterOptions(), context)) {
      var reader = new ClusterReader(apiConnection, context);
      assertThat(
              reader.findLastChange(reader.readWithoutMembers("zk")).stream()
                  .flatMap(change -> change.fields().stream()))
          .isEqualTo(isNamed ? List.of("spec.version") : List.of());
    }
  }
}

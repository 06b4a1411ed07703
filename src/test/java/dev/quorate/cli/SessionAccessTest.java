package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.PodSummaries;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.testing.Yaml;
import dev.quorate.zookeeper.session.Login;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the credentials with which the CLI opens a session. */
class SessionAccessTest {
  @AutoClose private final ApiServerFixture served = new ApiServerFixture();

  /**
   * During the restart from Required to Accepted, neither the spec nor the status requires SASL.
   */
  @Test
  void admissionIsSentUntilTheLastMemberHasStoppedRequiringSasl() {
    served
        .client()
        .resource(
            """
            apiVersion: v1
            kind: Secret
            metadata: {name: zk-superuser, namespace: default}
            data: {password: c2VjcmV0}
            """)
        .create();

    assertThat(loginWithLastMemberAt(AuthStage.Sasl.REQUIRED))
        .isEqualTo(new Login.Anonymous(Optional.empty(), Optional.of("secret")));
    assertThat(loginWithLastMemberAt(AuthStage.Sasl.ACCEPTED)).isEqualTo(new Login.Anonymous());
  }

  private Login loginWithLastMemberAt(AuthStage.Sasl stage) {
    var pod =
        Yaml.parse(
            Pod.class,
            "{metadata: {name: zk-2, annotations: {%s: %s}}, spec: {}}",
            Labels.SASL,
            stage.text());
    var facts = ClusterFactsFixture.of("ready").healthy().withPod(PodSummaries.of(pod)).facts();
    return SessionAccess.of(
            new ApiConnection(served.client(), "default", "", Thread::sleep, new ClusterOptions()),
            facts)
        .login();
  }
}

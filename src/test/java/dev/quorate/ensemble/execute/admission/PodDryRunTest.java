package dev.quorate.ensemble.execute.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.Reason;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which responses to the dry run keep a member's pod. */
class PodDryRunTest extends ApiServerTestBase {
  private StatefulSet live;

  private static StatefulSet statefulSet(String image) {
    return Yaml.parse(
        StatefulSet.class,
        """
        metadata: {namespace: default, name: zk}
        spec:
          serviceName: zk-members
          selector: {matchLabels: {app: zk}}
          template:
            metadata: {labels: {app: zk}}
            spec: {containers: [{name: zookeeper, image: '%s'}]}
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """,
        image);
  }

  @BeforeEach
  void createMember() {
    live = client.resource(statefulSet("old")).create();
    client.resource(StatefulSetPod.of(live, "zk-0")).create();
  }

  private Optional<Blocker> ask() {
    return new PodDryRun(client).findBlocker(live, statefulSet("new"), "zk-0");
  }

  private void reject(String verb, String resource, int code, String message) {
    server
        .faultInjector()
        .inject(
            request -> request.verb().equals(verb) && request.resource().equals(resource),
            new Fault.Reject(code, "", message));
  }

  private void limitPods(int pods) {
    client
        .resource(
            Yaml.parse(
                ResourceQuota.class,
                "{metadata: {name: few, namespace: default}, spec: {hard: {pods: '%s'}}}",
                Integer.toString(pods)))
        .create();
  }

  @Test
  void existingNameMeansThatThePodIsAdmittedAndNothingIsWritten() {
    var start = Instant.now();
    assertThat(ask()).isEmpty();
    assertThat(server.requestLog().writesSince(start)).isEmpty();
    assertThat(client.resource(live).get()).isEqualTo(live);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | 403 | pods "zk-1" is forbidden: exceeded quota: few
          true  | 403 | pods is forbidden: User "u" cannot create resource "pods" in API group ""
          false | 500 | Internal error occurred: failed calling webhook "w.example.com": timeout
          false | 503 | the server is currently unable to handle the request
          """)
  void pastDenialCountsOnlyIfItRecursOrCannotBeTried(boolean counts, int code, String message) {
    assertThat(new PodDryRun(client).confirmsDenial(live, "zk-1")).isFalse();

    reject("create", "pods", code, message);

    assertThat(new PodDryRun(client).confirmsDenial(live, "zk-1")).isEqualTo(counts);
  }

  @Test
  void podHasTheIdentityAndThePvcsOfTheMember() {
    var pod = StatefulSetPod.of(live, "zk-2");
    assertThat(pod.getMetadata().getLabels())
        .containsEntry("app", "zk")
        .containsEntry("apps.kubernetes.io/pod-index", "2");
    assertThat(pod.getMetadata().getOwnerReferences().getFirst().getBlockOwnerDeletion()).isNull();
    assertThat(pod.getSpec().getHostname()).isEqualTo("zk-2");
    assertThat(pod.getSpec().getVolumes().getFirst().getPersistentVolumeClaim().getClaimName())
        .isEqualTo("data-zk-2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          403 | pods "zk-0" is forbidden: violates PodSecurity "restricted:latest"
          403 | pods "zk-0" is forbidden: failed quota: q: must specify limits.cpu for: zookeeper
          422 | Pod "zk-0" is invalid: spec.containers[0].volumeMounts[0].name: Not found
          409 | admission webhook "w.example.com" denied the request: no
          500 | Internal error occurred: failed calling webhook "w.example.com": connection refused
          """)
  void rejectionKeepsThePodAndIsQuoted(int code, String message) {
    reject("create", "pods", code, message);
    var blocker = ask().orElseThrow();
    assertThat(blocker.reason()).isEqualTo(Reason.POD_REFUSED);
    assertThat(blocker.fullMessage())
        .startsWith("zk-0: ")
        .contains(message, "skip-admission-check");
    assertThat(server.requestLog().entries(entry -> entry.status() == code)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          403 | pods is forbidden: User "u" cannot create resource "pods" in API group ""
          400 | admission webhook "w.example.com" does not support dry run
          """)
  void installationThatCannotUseDryRunsRestartsWithoutThem(int code, String message) {
    reject("create", "pods", code, message);
    assertThat(ask()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"create, pods, 429", "create, pods, 500", "apply, statefulsets, 503"})
  void missingAnswerKeepsThePod(String verb, String resource, int code) {
    reject(verb, resource, code, "try again");
    assertThat(ask()).map(Blocker::reason).contains(Reason.API_REFUSED);
  }

  @Test
  void fullQuotaAdmitsTheReplacement() {
    limitPods(1);
    assertThat(ask()).isEmpty();
  }

  @Test
  void overdrawnQuotaKeepsThePodEvenIfQuotasCannotBeListed() {
    limitPods(0);
    reject("list", "resourcequotas", 403, "forbidden");
    assertThat(ask().orElseThrow().message()).contains("exceeded quota: few");
  }

  @Test
  void fullQuotaRejectsTheNewPodOfAMemberWithoutOne() {
    limitPods(1);
    assertThat(
            new PodDryRun(client)
                .findBlocker(live, statefulSet("new"), "zk-1")
                .orElseThrow()
                .message())
        .contains("exceeded quota: few");
  }
}

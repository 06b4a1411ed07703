package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.PasswordDigest;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.StatusSampler;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces the superuser Secret while the members know only the previous password. */
@Tag("membership")
class SuperuserSecretIT extends EnsembleTestBase {

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("superuser", Manifests.ensemble(ZK, 5));
  }

  private Resource<Secret> secret() {
    return kubernetes.secrets().withName("zk-superuser");
  }

  private List<String> superuserRejections() {
    return kubernetes.events().v1().events().list().getItems().stream()
        .filter(event -> event.getReason().equals("SuperuserRefused"))
        .map(Event::getNote)
        .toList();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Asserts that the ensemble becomes Ready with the desired voters, that every pod was replaced,
   * and that at most one voter was unavailable at a time.
   */
  private void assertScalesAndRestartsAll(int desiredVoters, Runnable change) {
    var before = liveMembers.uids();
    try (var statusSampler = StatusSampler.of(cluster, ZK)) {
      change.run();
      cluster.await("another number of voters", () -> liveMembers.voters().size() == desiredVoters);
      user.awaitReady(ZK);
      cluster.await(() -> {
        assertThat(liveMembers.pods())
            .isEqualTo(IntStream.range(0, desiredVoters).mapToObj(i -> "zk-" + i).toList());
        assertThat(liveMembers.uids()).doesNotContainAnyElementsOf(before);
      });
      user.awaitReady(ZK);
      assertThat(statusSampler.samples())
          .isNotEmpty()
          .allMatch(statusSample -> statusSample.unsyncedVoters() <= 1);
    }
  }

  @Test
  @Order(1)
  void scaleDownWorksAfterSecretIsDeleted() {
    assertScalesAndRestartsAll(
        3,
        () -> {
          secret().delete();
          user.apply(Manifests.ensemble(ZK, 3));
        });
    assertThat(user.eventReasons(ZK)).contains("ObjectRepaired", "RestartingMembers");
    assertThat(superuserRejections()).isEmpty();
  }

  @Test
  @Order(2)
  void scaleUpWorksAfterUserChangesPassword() {
    assertScalesAndRestartsAll(
        5,
        () -> {
          secret()
              .edit(current ->
                  new SecretBuilder(current)
                      .addToData(ResourceKeys.PASSWORD, base64("mine"))
                      .addToData(
                          ResourceKeys.DIGEST,
                          base64(PasswordDigest.of(PasswordDigest.SUPERUSER, "mine")))
                      .build());
          user.apply(Manifests.ensemble(ZK, 5));
        });
    assertThat(superuserRejections()).isEmpty();
  }

  @Test
  @Order(3)
  void restoringIdenticalSecretRestartsNoMember() {
    var before = liveMembers.takeFingerprint();
    var saved = secret().get();
    cluster.operator().close();
    secret().delete();
    kubernetes
        .resource(
            new SecretBuilder(saved)
                .editMetadata()
                .withUid(null)
                .withResourceVersion(null)
                .withCreationTimestamp(null)
                .endMetadata()
                .build())
        .create();
    cluster.startOperator();
    cluster.awaitReconciles(3);
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);
  }
}

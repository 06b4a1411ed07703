package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the chroot in the Secret of a user. */
@Tag("slow")
class ChrootTest extends UserZnodeTestBase {
  /** A pod starts as soon as its user's Secret exists, so the first version must be complete. */
  @Test
  void userThatHadToWaitGetsItsChrootInTheFirstSecret() throws Exception {
    fixture.user("shop", "late", "Sasl");
    fixture.znode("shop", "late", "owner: late");
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "late")).startsWith("False"));
    fixture.advanceClock(Duration.ofMinutes(1));
    fixture.await(
        () -> assertThat(fixture.conditionText("shop", "late", "Ready")).startsWith("False"));
    var first =
        fixture
            .client()
            .secrets()
            .inNamespace("shop")
            .withName("late-zookeeper")
            .informOnCondition(secrets -> !secrets.isEmpty());

    fixture.cacheEnsemblesWithSasl();

    Secret secret = first.get(20, TimeUnit.SECONDS).getFirst();
    assertThat(secret.getData()).containsKeys("ZOOKEEPER_CHROOT", "client.properties");
  }

  @Test
  void userThatMovesWithoutItsZnodeIsToldThatNothingProvidesItsChroot() {
    fixture.user("shop", "orders", "Password");
    fixture.znode("shop", "orders", "owner: orders");
    fixture.awaitReady("shop", "orders");
    fixture.await(() ->
        assertThat(fixture.secret("shop", "orders").getData()).containsKey("ZOOKEEPER_CHROOT"));
    assertThat(fixture.userReadyText("shop", "orders")).doesNotContain("keeps the chroot");

    fixture.applyUserOf("other", "shop", "orders", "Password");

    fixture.await(() ->
        assertThat(fixture.userReadyText("shop", "orders"))
            .startsWith("True")
            .contains("keeps the chroot /shop/orders", "spec.owner"));
  }
}

package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.SuperuserSecret;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.zookeeper.session.Login;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Members 1 and 2 are older than the Secret, and only member 2 rejects its password. */
class SuperuserReaderTest {
  private static final Instant BEFORE = ObservedStates.NOW.minusSeconds(3600);
  private static final String REJECTING_SERVER = "127.0.1.2:2181";

  private final List<String> loginAttempts = Collections.synchronizedList(new ArrayList<>());
  @AutoClose private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final List<SuperuserPasswords> passwords = new ArrayList<>();
  private final SuperuserReader reader =
      new SuperuserReader(this::accepts, passwords::add, executor);
  private boolean unresponsive;

  private Optional<Boolean> accepts(String server, Login.Superuser login) {
    loginAttempts.add(server + " " + login.password());
    return unresponsive ? Optional.empty() : Optional.of(!server.equals(REJECTING_SERVER));
  }

  private static Secret secret(Instant created, String version) {
    var secret = SuperuserSecret.of(Ensembles.three(), "s3cret");
    secret.getMetadata().setUid("u");
    secret.getMetadata().setResourceVersion(version);
    secret.getMetadata().setCreationTimestamp(created.toString());
    return secret;
  }

  private static ObservedStates members() {
    return ObservedStates.healthy(3)
        .podCreatedAt(1, BEFORE)
        .podCreatedAt(2, BEFORE)
        .podCreatedAt(3, ObservedStates.NOW.plusSeconds(1));
  }

  private SuperuserFacts facts(Secret secret, ObservedStates states) {
    var state = states.build();
    return reader.read(
        Ensembles.three().names(),
        new LiveObjects("zk", List.of(secret)),
        state.members().values(),
        state.quorum());
  }

  private Set<Integer> outdated(Secret secret) {
    Set<Integer> ids = new TreeSet<>();
    facts(secret, members()).outdatedMembers().forEach(id -> ids.add(id.value()));
    return ids;
  }

  @Test
  void membersOlderThanTheSecretAreCheckedOnce() {
    var replaced = secret(ObservedStates.NOW, "7");
    assertThat(outdated(replaced)).containsExactly(2);
    assertThat(outdated(replaced)).containsExactly(2);
    assertThat(loginAttempts)
        .containsExactlyInAnyOrder("127.0.1.1:2181 s3cret", REJECTING_SERVER + " s3cret");
  }

  @Test
  void membersNewerThanTheSecretAreNotChecked() {
    assertThat(outdated(secret(BEFORE.minusSeconds(1), "7"))).isEmpty();
    assertThat(loginAttempts).isEmpty();
  }

  @Test
  void rotationIsCompleteOnlyIfEveryPodIsKnownToHaveThePassword() {
    unresponsive = true;
    outdated(secret(ObservedStates.NOW, "7"));
    unresponsive = false;
    outdated(secret(ObservedStates.NOW, "7"));
    facts(
        secret(ObservedStates.NOW, "7"),
        members().podCreatedAt(2, ObservedStates.NOW.plusSeconds(1)));

    assertThat(passwords)
        .extracting(SuperuserPasswords::isRotationComplete)
        .containsExactly(false, false, true);
  }

  /** Both timestamps are truncated to seconds. */
  @Test
  void membersCreatedInTheSameSecondAreChecked() {
    outdated(secret(BEFORE, "7"));
    assertThat(loginAttempts).hasSize(2);
  }

  @Test
  void membersAreCheckedAfterTheSecretWasEdited() {
    var edited = secret(BEFORE.minusSeconds(1), "8");
    edited
        .getMetadata()
        .setManagedFields(
            List.of(
                new ManagedFieldsEntryBuilder().withTime(ObservedStates.NOW.toString()).build()));
    assertThat(outdated(edited)).containsExactly(2);
  }

  @Test
  void unresponsiveMemberIsNotOutdatedAndIsCheckedAgain() {
    unresponsive = true;
    assertThat(outdated(secret(ObservedStates.NOW, "7"))).isEmpty();
    unresponsive = false;
    assertThat(outdated(secret(ObservedStates.NOW, "7"))).containsExactly(2);
  }

  /**
   * A restart would not help, because members would load a digest that does not match the password.
   */
  @Test
  void mismatchedDigestMakesTheSecretIncomplete() {
    var damaged = secret(ObservedStates.NOW, "7");
    var otherPassword = "mine".getBytes(StandardCharsets.UTF_8);
    damaged.getData().put(ResourceKeys.PASSWORD, Base64.getEncoder().encodeToString(otherPassword));
    assertThat(facts(damaged, members()))
        .isEqualTo(new SuperuserFacts(true, List.of("digest that matches its password")));
    assertThat(loginAttempts).isEmpty();
  }
}

package dev.quorate.tenant.user.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.UserType;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.model.kubernetes.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when the passwords of a user begin and cease to work, without a server. */
class PasswordLifetimeTest {

  private final SimulatedUser user = new SimulatedUser(false, AccessEnforcement.COMPLETE);
  private final SimulatedEnsemble ensemble = user.ensembles.getFirst();

  /** Returns the first password. */
  private String create(UserType type) {
    user.create(ensemble, type);
    user.settle();
    return user.password().orElseThrow();
  }

  /** Returns the next password. */
  private String request(String annotation) {
    user.request(annotation);
    user.settle();
    return user.password().orElseThrow();
  }

  private Condition ready() {
    return user.resource.getStatus().conditions().getFirst();
  }

  @ParameterizedTest
  @EnumSource(names = {"PASSWORD", "SASL"})
  void revocationEndsPasswordsInTheirGracePeriodButALaterRotationKeepsOne(UserType type) {
    var first = create(type);
    request(Labels.ROTATE_AT);
    assertThat(ready().message()).contains("until");
    assertThat(ensemble.accepts(first)).isTrue();

    var renewed = request(Labels.REVOKE_AT);
    assertThat(ensemble.accepts(first)).isFalse();
    assertThat(ready().status()).isEqualTo("True");
    assertThat(ready().message()).doesNotContain("until");

    assertThat(request(Labels.ROTATE_AT)).isNotEqualTo(renewed);
    assertThat(ready().message()).contains("until");
    assertThat(ensemble.accepts(renewed)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"PASSWORD", "SASL"})
  void deletedSecretIsHandledAsARotation(UserType type) {
    var first = create(type);

    user.secret = Optional.empty();
    user.settle();

    assertThat(List.of(first, user.password().orElseThrow()))
        .doesNotHaveDuplicates()
        .allMatch(ensemble::accepts);
  }

  @Test
  void publishedPasswordDoesNotExpireWhileARotationWaitsForTheMembers() {
    var published = create(UserType.SASL);
    user.request(Labels.ROTATE_AT);
    user.reconcile(Integer.MAX_VALUE);
    assertThat(ready().reason()).isEqualTo("ChangingPassword");

    user.now = user.now.plus(Duration.ofHours(23));
    user.reconcile(Integer.MAX_VALUE);

    assertThat(ensemble.logins.get(SimulatedEnsemble.NAME).previous().get(published))
        .isAfter(user.now.plus(Duration.ofHours(22)));
    assertThat(user.password()).contains(published);
  }

  @Test
  void revocationIncludesASaslPasswordThatHasExpiredBeforeIt() {
    var expired = create(UserType.SASL);
    var backup = new TreeMap<>(ensemble.logins);
    request(Labels.ROTATE_AT);
    user.now = user.now.plus(Duration.ofDays(2));
    user.settle();
    request(Labels.REVOKE_AT);

    ensemble.logins = backup;
    user.settle();

    assertThat(ensemble.accepts(expired)).isFalse();
    assertThat(ensemble.accepts(user.password().orElseThrow())).isTrue();
  }

  @Test
  void recreatedUserDoesNotInheritUnpublishedCredentials() {
    user.create(ensemble, UserType.PASSWORD);
    user.reconcile(Integer.MAX_VALUE);
    var first = user.known.orElseThrow().identity();
    user.reconcile(Integer.MAX_VALUE);
    assertThat(user.secret).isEmpty();
    assertThat(user.known.orElseThrow().identity()).isPresent().isEqualTo(first);

    user.create(ensemble, UserType.PASSWORD);
    user.reconcile(Integer.MAX_VALUE);

    assertThat(user.known.orElseThrow().identity()).isNotEqualTo(first);
  }
}

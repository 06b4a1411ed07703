package dev.quorate.tenant.user.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.UserType;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.credential.CredentialIssuer;
import dev.quorate.tenant.credential.KnownUser;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Applies random sequences of events to a user, with an operator that crashes between any two
 * writes. A failure prints its seed and its events.
 */
class UserPlannerTest {

  private static final int SEQUENCES = Integer.getInteger("quorate.sequences", 100);
  private static final long FIRST_SEED = Long.getLong("quorate.seed", 0);
  private static final int EVENTS = 25;

  private enum Event {
    ROTATE,
    CHANGE_TYPE,
    REVOKE,
    MOVE,
    DELETE,
    DELETE_SECRET,
    RESTORE_SECRET,
    RESTORE_SASL_LOGINS,
    PAUSE_OR_RESUME,
    SETTLE
  }

  /** A password that a user's Secret has had for an ensemble. */
  private record Password(SimulatedEnsemble ensemble, String text) {

    boolean isRecorded() {
      return ensemble.revocations.isPasswordRevoked(SimulatedEnsemble.NAME, text);
    }

    @Override
    public String toString() {
      return text + " in " + ensemble.id().getName();
    }
  }

  /** One random sequence, with the passwords that it has published and ended. */
  private static final class Sequence {
    private final SplittableRandom random;
    private final SimulatedUser user;
    private final List<String> trace = new ArrayList<>();
    private final List<Secret> savedSecrets = new ArrayList<>();
    private final List<Runnable> saslRestores = new ArrayList<>();
    private final Set<Password> published = new LinkedHashSet<>();
    private final Set<Password> recorded = new HashSet<>();
    private final Set<Password> ended = new LinkedHashSet<>();

    Sequence(long seed) {
      random = new SplittableRandom(seed);
      var enforcement =
          random.nextBoolean() ? AccessEnforcement.COMPLETE : AccessEnforcement.inactive("");
      boolean isNamespaced = random.nextBoolean();
      user = new SimulatedUser(isNamespaced, enforcement);
      user.beforeWrite = this::checkWrite;
      trace.add(
          "seed %d, namespaced: %s, enforced: %s"
              .formatted(seed, isNamespaced, enforcement.isActive()));
    }

    void run() {
      for (int step = 0; step < EVENTS; step++) {
        if (user.resource == null) {
          var type = pick(List.of(UserType.PASSWORD, UserType.SASL));
          user.create(pick(user.ensembles), type);
          trace.add("CREATE " + type + " in " + user.ensemble().id().getName());
        } else if (!user.resource.isMarkedForDeletion()) {
          apply(pick(List.of(Event.values())));
        }
        for (int count = random.nextInt(5); count > 0; count--) {
          letTheOperatorWork();
        }
      }
      settleAndCheck();
    }

    private <T> T pick(List<T> options) {
      return options.get(random.nextInt(options.size()));
    }

    private void apply(Event event) {
      trace.add(event.name());
      var type = user.resource.getSpec().type();
      switch (event) {
        case ROTATE -> user.request(Labels.ROTATE_AT);
        case CHANGE_TYPE ->
            user.setSpec(
                user.ensemble(), type == UserType.SASL ? UserType.PASSWORD : UserType.SASL);
        case REVOKE -> {
          user.request(Labels.REVOKE_AT);
          ended.addAll(published);
        }
        case MOVE ->
            user.setSpec(user.ensembles.get(1 - user.ensembles.indexOf(user.ensemble())), type);
        case DELETE -> {
          user.delete();
          ended.addAll(published);
        }
        case DELETE_SECRET -> user.secret = Optional.empty();
        case RESTORE_SECRET ->
            user.secret = savedSecrets.isEmpty() ? user.secret : Optional.of(pick(savedSecrets));
        case RESTORE_SASL_LOGINS ->
            (saslRestores.isEmpty() ? (Runnable) () -> {} : pick(saslRestores)).run();
        case PAUSE_OR_RESUME -> user.ensemble().isPaused = !user.ensemble().isPaused;
        case SETTLE -> settleAndCheck();
      }
    }

    private void letTheOperatorWork() {
      int maxWrites = random.nextInt(3) == 0 ? random.nextInt(6) : Integer.MAX_VALUE;
      trace.add(
          maxWrites == Integer.MAX_VALUE ? "reconcile" : "reconcile, crash after " + maxWrites);
      user.reconcile(maxWrites);
      var ensemble = pick(user.ensembles);
      ensemble.catchUp(user.known);
      user.secret.ifPresent(savedSecrets::add);
      var logins = Map.copyOf(ensemble.logins);
      saslRestores.add(() -> ensemble.logins = new TreeMap<>(logins));
    }

    /** A recorded revocation always holds: no write takes it back, or hands out its password. */
    private void checkWrite(SimulatedEnsemble ensemble, UserWrite write) {
      trace.add("  " + write.getClass().getSimpleName() + " in " + ensemble.id().getName());
      assertThat(recorded).allMatch(Password::isRecorded);
      published.stream().filter(Password::isRecorded).forEach(recorded::add);
      assertThat(passwordsIn(write).map(text -> new Password(ensemble, text)))
          .noneMatch(Password::isRecorded);
      if (write instanceof UserWrite.Remember(KnownUser known) && known.identity().isPresent()) {
        assertThat(known.identity().get().logins()).noneMatch(ensemble.revocations::isRevoked);
      }
      if (write instanceof UserWrite.ApplySecret(Secret secret)) {
        var password =
            new Password(
                ensemble, SecretData.decode(secret.getData(), ResourceKeys.PASSWORD).orElseThrow());
        trace.add("    " + password);
        published.add(password);
      }
    }

    private static Stream<String> passwordsIn(UserWrite write) {
      return switch (write) {
        case UserWrite.ApplySecret(Secret secret) ->
            Stream.of(ResourceKeys.PASSWORD, CredentialIssuer.NEXT_PASSWORD_KEY)
                .flatMap(key -> SecretData.decode(secret.getData(), key).stream());
        case UserWrite.PutLogins(var logins) ->
            logins.stream()
                .flatMap(login ->
                    Stream.concat(login.password().stream(), login.previous().keySet().stream()));
        default -> Stream.empty();
      };
    }

    private Condition ready() {
      return user.resource.getStatus().conditions().getFirst();
    }

    private void settleAndCheck() {
      user.settle();
      // A restored Secret can show a revocation of the other ensemble. The status has this remedy.
      if (user.resource != null && ready().reason().equals(Reason.REVOCATIONS_MISSING.text())) {
        apply(Event.REVOKE);
        user.settle();
      }
      var current = user.resource == null ? null : user.ensemble();
      for (var password : published) {
        if (ended.contains(password) || password.isRecorded() || password.ensemble() != current) {
          assertThat(password.ensemble().accepts(password.text()))
              .as("%s works", password)
              .isFalse();
        }
      }
      if (current != null) {
        assertThat(ready().status()).as(ready().message()).isEqualTo("True");
        assertThat(current.accepts(user.password().orElseThrow())).as("the Secret works").isTrue();
      }
      user.beforeWrite =
          (_, write) -> assertThat(write).as("settled").isInstanceOf(UserWrite.Remember.class);
      user.reconcile(Integer.MAX_VALUE);
      user.beforeWrite = this::checkWrite;
    }
  }

  @Test
  void recordedRevocationsHoldAndTheSettledPasswordWorks() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
      var sequence = new Sequence(seed);
      try {
        sequence.run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(String.join("\n", sequence.trace), e);
      }
    }
  }
}

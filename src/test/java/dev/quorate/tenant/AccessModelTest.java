package dev.quorate.tenant;

import static dev.quorate.tenant.AccessModel.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.tenant.credential.CredentialIssuer;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs clients with new and old logins while users, znodes, owners and CAs change at random and the
 * operator restarts. Checks that access lasts until the reported expiry, that a new login works
 * immediately, and that no client reads what it was never granted.
 */
@Tag("slow")
class AccessModelTest {
  private static final int STEPS = Integer.getInteger("quorate.steps", 25);
  private static final String READER = "dora";
  private static final List<String> OWNERS = List.of("ann", "bob", "cleo");
  private static final List<String> USERS = List.of("ann", "bob", "cleo", READER);
  private static final List<String> TREES = List.of("one", "two");

  private final UserZnodeFixture fixture = new UserZnodeFixture(NAMESPACE);
  private final AccessModel model = new AccessModel(fixture);
  private final Map<String, String> types = new HashMap<>();

  /** The ZookeeperZnode name of each subtree. */
  private final Map<String, String> names = new HashMap<>();

  private SplittableRandom random;

  static LongStream seeds() {
    long first = Long.getLong("quorate.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("quorate.seeds", 2));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noClientLosesAccessBeforeTheReportedExpiry(long seed) throws Exception {
    random = new SplittableRandom(seed);
    try (fixture;
        model) {
      model.recordStep("seed " + seed);
      createInitialResources();
      for (int step = 0; step < STEPS; step++) {
        applyRandomChange();
        model.checkAccess();
        model.createZnode(pick(TREES), random.nextInt(100));
        model.checkAccess();
      }
      for (var tree : TREES) {
        apply(tree, "");
        model.assertSettled(tree, usersThatMayKeepAccess(tree));
      }
    }
  }

  private void createInitialResources() throws Exception {
    USERS.forEach(this::applyUserWithRandomType);
    for (var tree : TREES) {
      names.put(tree, tree);
      model.setOwner(tree, OWNERS.get(TREES.indexOf(tree)));
      apply(tree, "");
      fixture.awaitReady(NAMESPACE, tree);
      model.trackRoot(tree);
    }
    // Make the resources old enough that they no longer count as just created.
    fixture.advanceClock(Duration.ofMinutes(1));
    for (var user : USERS) {
      fixture.await(() -> assertThat(fixture.userReadyText(NAMESPACE, user)).startsWith("True"));
      model.startPod(user);
    }
  }

  /**
   * Without {@code protect}, a reader keeps its access below the root. After a rename, an operator
   * that has just restarted does not know the previous owners.
   */
  private Set<String> usersThatMayKeepAccess(String tree) {
    var users = new HashSet<>(names.get(tree).equals(tree) ? List.of(READER) : USERS);
    users.remove(model.owner(tree));
    return users;
  }

  private String pick(List<String> options) {
    return options.get(random.nextInt(options.size()));
  }

  private void applyRandomChange() throws Exception {
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> changeUser(pick(USERS));
      case 3, 4, 5 -> changeZnode(pick(TREES), pick(OWNERS));
      case 6 -> {
        model.recordStep("another operator");
        fixture.stopOperator();
        fixture.startOperatorWithEmptyCache();
        model.checkAccess();
        fixture.cacheEnsembles(true);
      }
      case 7 -> {
        model.recordStep("hours go by");
        fixture.advanceClock(Duration.ofHours(random.nextInt(1, 20)));
      }
      case 8 -> {
        model.restartPodsWithStaleCas(USERS);
        model.recordStep("a step to other authorities");
        fixture.advanceCaRotation();
      }
      default -> model.startPod(pick(USERS));
    }
  }

  private void changeUser(String user) {
    fixture.await(() -> assertThat(fixture.secret(NAMESPACE, user)).isNotNull());
    int choice = random.nextInt(7);
    if (choice < 4 && hasNoPendingRotation(user)) {
      model.expectRotation(user);
    }
    switch (choice) {
      case 0, 1 ->
          fixture.rotate(
              NAMESPACE, user, Integer.toString(model.recordStep("another login of " + user)));
      case 2, 3 -> applyUserWithRandomType(user);
      case 4 -> {
        model.recordStep("%s is deleted without its Secret, and made again".formatted(user));
        delete(fixture.user(NAMESPACE, user), DeletionPropagation.ORPHAN);
        fixture.user(NAMESPACE, user, types.get(user) + ", whenDeleted: Keep");
      }
      case 5 -> {
        model.expectUnplannedChange(user);
        model.recordStep("the Secret of %s is deleted".formatted(user));
        fixture.client().resource(fixture.secret(NAMESPACE, user)).delete();
      }
      default -> {
        model.expectUnplannedChange(user);
        fixture.writePassword(
            NAMESPACE, user, "mine-" + model.recordStep(user + " is given a password"));
      }
    }
  }

  /** Returns whether the Secret has the requested credentials. */
  private boolean hasNoPendingRotation(String user) {
    var secret = fixture.secret(NAMESPACE, user);
    var kind = types.get(user).equals("Password") ? "digest" : "x509";
    return !secret.getData().containsKey(CredentialIssuer.NEXT_PASSWORD_KEY)
        && ApplicationClient.login(secret.getData()).startsWith(kind)
        && OwnedObjectMetadata.annotation(secret, Labels.ROTATE_AT)
            .equals(
                OwnedObjectMetadata.annotation(fixture.user(NAMESPACE, user), Labels.ROTATE_AT));
  }

  private void applyUserWithRandomType(String user) {
    types.put(user, random.nextBoolean() ? "Password" : "Certificate");
    model.recordStep("%s logs in by %s".formatted(user, types.get(user)));
    fixture.user(NAMESPACE, user, types.get(user) + ", whenDeleted: Keep");
  }

  private void changeZnode(String tree, String user) {
    switch (random.nextInt(8)) {
      case 0, 1, 2 -> {
        // Skip a user whose grace period has ended, because its ACL entries may be being removed.
        if (model.hasAccess(user, tree) || !model.hasEverHadAccess(user, tree)) {
          model.setOwner(tree, user);
        }
        apply(tree, "");
      }
      case 3 -> apply(tree, ", protect: Everything");
      case 4 -> apply(tree, ", quota: {bytes: 100m}");
      case 5 -> {
        if (model.hasEverHadAccess(READER, tree)) {
          model.revokeAfter(READER, tree, Duration.ZERO);
        } else {
          model.grant(READER, tree);
        }
        apply(tree, ", protect: Everything");
      }
      case 6 -> {
        awaitReconciled(tree);
        var previous = fixture.znode(NAMESPACE, names.get(tree));
        names.put(tree, tree + "-" + model.recordStep(tree + " gets another name"));
        apply(tree, "");
        delete(previous, DeletionPropagation.BACKGROUND);
        fixture.awaitReady(NAMESPACE, names.get(tree));
      }
      default -> restore(tree);
    }
  }

  private void restore(String tree) {
    model.recordStep(tree + " is deleted without its ConfigMap, and made again");
    fixture.stopOperator();
    // Simulate a restore of the namespace, which brings the resource back without status and
    // finalizer.
    var resource = fixture.client().resource(fixture.znode(NAMESPACE, names.get(tree)));
    resource.edit(znode -> {
      znode.getMetadata().setFinalizers(List.of());
      return znode;
    });
    delete(resource.get(), DeletionPropagation.ORPHAN);
    apply(tree, "");
    fixture.startOperator();
  }

  private void awaitReconciled(String tree) {
    fixture.await(() -> {
      var znode = fixture.znode(NAMESPACE, names.get(tree));
      assertThat(
              StatusConditions.hasObservedGeneration(
                  znode.getStatus().conditions(), znode.getMetadata().getGeneration()))
          .isTrue();
      assertThat(znode.getStatus().configMapName()).isNotNull();
    });
  }

  private void delete(HasMetadata resource, DeletionPropagation propagation) {
    fixture.client().resource(resource).withPropagationPolicy(propagation).delete();
    fixture.await(() -> assertThat(fixture.client().resource(resource).get()).isNull());
  }

  private void apply(String tree, String extraSpec) {
    var spec =
        "path: /%s/%s, retention: Delete, owner: %s%s%s"
            .formatted(
                NAMESPACE,
                tree,
                model.owner(tree),
                model.hasAccess(READER, tree) ? ", access: [{user: %s}]".formatted(READER) : "",
                extraSpec);
    model.recordStep(spec);
    fixture.znode(NAMESPACE, names.get(tree), spec);
  }
}

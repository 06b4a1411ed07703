package dev.quorate.resource.application;

import static dev.quorate.resource.application.AccessModel.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Labels;
import dev.quorate.resource.Owned;
import dev.quorate.resource.StatusConditions;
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
 * Applications are at work with new and with old logins, while their users, znodes, owners and
 * authorities change, and the operator with them. Whoever could read a node can do so until the end
 * that was told, a new login from its first moment, and nobody ever reads what was not given to it.
 */
@Tag("slow")
class AccessModelTest {
  private static final int STEPS = Integer.getInteger("quorate.steps", 25);
  private static final String READER = "dora";
  private static final List<String> OWNERS = List.of("ann", "bob", "cleo");
  private static final List<String> USERS = List.of("ann", "bob", "cleo", READER);
  private static final List<String> TREES = List.of("one", "two");

  private final ApplicationWorld world = new ApplicationWorld(NAMESPACE);
  private final AccessModel model = new AccessModel(world);
  private final Map<String, String> types = new HashMap<>();

  /** Names of the resources of trees. */
  private final Map<String, String> names = new HashMap<>();

  private SplittableRandom random;

  static LongStream seeds() {
    long first = Long.getLong("quorate.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("quorate.seeds", 2));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nobodyIsRefusedBeforeTheTimeThatWasTold(long seed) throws Exception {
    random = new SplittableRandom(seed);
    try (world;
        model) {
      model.tell("seed " + seed);
      begin();
      for (int step = 0; step < STEPS; step++) {
        change();
        model.look();
        model.make(pick(TREES), random.nextInt(100));
        model.look();
      }
      for (var tree : TREES) {
        apply(tree, "");
        model.assertSettled(tree, mayStayIn(tree));
      }
    }
  }

  private void begin() throws Exception {
    USERS.forEach(this::logIn);
    for (var tree : TREES) {
      names.put(tree, tree);
      model.own(tree, OWNERS.get(TREES.indexOf(tree)));
      apply(tree, "");
      world.awaitReady(NAMESPACE, tree);
      model.watch(tree);
    }
    // As if they had been there for a while.
    world.pass(Duration.ofMinutes(1));
    for (var user : USERS) {
      world.await(() -> assertThat(world.toldOfUser(NAMESPACE, user)).startsWith("True"));
      model.start(user);
    }
  }

  /**
   * What a reader was given below the top stays without {@code protect}. Who owned a tree before
   * its resource got another name is not known to an operator that began just then.
   */
  private Set<String> mayStayIn(String tree) {
    var users = new HashSet<>(names.get(tree).equals(tree) ? List.of(READER) : USERS);
    users.remove(model.owner(tree));
    return users;
  }

  private String pick(List<String> some) {
    return some.get(random.nextInt(some.size()));
  }

  private void change() throws Exception {
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> changeUser(pick(USERS));
      case 3, 4, 5 -> changeZnode(pick(TREES), pick(OWNERS));
      case 6 -> {
        model.tell("another operator");
        world.stopOperator();
        world.startBlindOperator();
        model.look();
        world.know(true);
      }
      case 7 -> {
        model.tell("hours go by");
        world.pass(Duration.ofHours(random.nextInt(1, 20)));
      }
      case 8 -> {
        model.restartWhoKnowsOtherAuthorities(USERS);
        model.tell("a step to other authorities");
        world.advanceAuthorities();
      }
      default -> model.start(pick(USERS));
    }
  }

  private void changeUser(String user) {
    world.await(() -> assertThat(world.secret(NAMESPACE, user)).isNotNull());
    int what = random.nextInt(7);
    if (what < 4 && isAtRest(user)) {
      model.expectAnotherLogin(user);
    }
    switch (what) {
      case 0, 1 ->
          world.rotate(NAMESPACE, user, Integer.toString(model.tell("another login of " + user)));
      case 2, 3 -> logIn(user);
      case 4 -> {
        model.tell("%s is deleted without its Secret, and made again".formatted(user));
        delete(world.user(NAMESPACE, user), DeletionPropagation.ORPHAN);
        world.user(NAMESPACE, user, types.get(user));
      }
      case 5 -> {
        model.expectNothing(user);
        model.tell("the Secret of %s is deleted".formatted(user));
        world.client().resource(world.secret(NAMESPACE, user)).delete();
      }
      default -> {
        model.expectNothing(user);
        world.writePassword(NAMESPACE, user, "mine-" + model.tell(user + " is given a password"));
      }
    }
  }

  /** Whether its Secret has what was asked for. */
  private boolean isAtRest(String user) {
    var secret = world.secret(NAMESPACE, user);
    var kind = types.get(user).equals("Password") ? "digest" : "x509";
    return !secret.getData().containsKey(UserLogin.NEXT)
        && Application.login(user, secret.getData()).startsWith(kind)
        && Owned.annotation(secret, Labels.ROTATE_AT)
            .equals(Owned.annotation(world.user(NAMESPACE, user), Labels.ROTATE_AT));
  }

  private void logIn(String user) {
    types.put(user, random.nextBoolean() ? "Password" : "Certificate");
    model.tell("%s logs in by %s".formatted(user, types.get(user)));
    world.user(NAMESPACE, user, types.get(user));
  }

  private void changeZnode(String tree, String user) {
    switch (random.nextInt(8)) {
      case 0, 1, 2 -> {
        // Whose time is over may be losing its lines at this moment.
        if (model.has(user, tree) || !model.hasEverHad(user, tree)) {
          model.own(tree, user);
        }
        apply(tree, "");
      }
      case 3 -> apply(tree, ", protect: Everything");
      case 4 -> apply(tree, ", quota: {bytes: 100m}");
      case 5 -> {
        if (model.hasEverHad(READER, tree)) {
          model.end(READER, tree, Duration.ZERO);
        } else {
          model.give(READER, tree);
        }
        apply(tree, ", protect: Everything");
      }
      case 6 -> {
        awaitSeen(tree);
        var former = world.znode(NAMESPACE, names.get(tree));
        names.put(tree, tree + "-" + model.tell(tree + " gets another name"));
        apply(tree, "");
        delete(former, DeletionPropagation.BACKGROUND);
        world.awaitReady(NAMESPACE, names.get(tree));
      }
      default -> restore(tree);
    }
  }

  private void restore(String tree) {
    model.tell(tree + " is deleted without its ConfigMap, and made again");
    world.stopOperator();
    // As a restore of the namespace brings it back: without status and finalizer.
    var resource = world.client().resource(world.znode(NAMESPACE, names.get(tree)));
    resource.edit(znode -> {
      znode.getMetadata().setFinalizers(List.of());
      return znode;
    });
    delete(resource.get(), DeletionPropagation.ORPHAN);
    apply(tree, "");
    world.startOperator();
  }

  private void awaitSeen(String tree) {
    world.await(() -> {
      var znode = world.znode(NAMESPACE, names.get(tree));
      assertThat(
              StatusConditions.areAbout(
                  znode.getStatus().conditions(), znode.getMetadata().getGeneration()))
          .isTrue();
      assertThat(znode.getStatus().configMapName()).isNotNull();
    });
  }

  private void delete(HasMetadata resource, DeletionPropagation how) {
    world.client().resource(resource).withPropagationPolicy(how).delete();
    world.await(() -> assertThat(world.client().resource(resource).get()).isNull());
  }

  private void apply(String tree, String besides) {
    var spec =
        "path: /%s/%s, retention: Delete, owner: %s%s%s"
            .formatted(
                NAMESPACE,
                tree,
                model.owner(tree),
                model.has(READER, tree) ? ", access: [{user: %s}]".formatted(READER) : "",
                besides);
    model.tell(spec);
    world.znode(NAMESPACE, names.get(tree), spec);
  }
}

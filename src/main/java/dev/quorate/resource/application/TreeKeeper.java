package dev.quorate.resource.application;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Pace;
import dev.quorate.resource.application.Directory.Place;
import dev.quorate.resource.tree.Identity;
import dev.quorate.resource.tree.Ownership;
import dev.quorate.resource.tree.Survey;
import dev.quorate.resource.tree.TopNode;
import dev.quorate.resource.tree.TreeMaker;
import dev.quorate.resource.tree.TreeWalks;
import dev.quorate.resource.tree.WantedTree;
import dev.quorate.zookeeper.RequestFailedException;
import dev.quorate.zookeeper.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Keeps the trees of znodes as they are wanted. One that was made is looked after whatever is wrong
 * with its resource by now: the logins of its users go on changing.
 *
 * @param sessions opens one as the superuser
 */
record TreeKeeper(
    Function<KnownEnsemble, TreeSession> sessions,
    ZnodeRecords records,
    Directory directory,
    TreeWalks walks,
    InstantSource clock) {
  private static final Finding READY =
      Finding.good(Reason.ZNODE_READY, "the ConfigMap has all that is needed");

  /** What servers have deleted is made again after that long. */
  private static final Duration WHILE_IT_MAY_GO = Duration.ofMinutes(1);

  private static final String MAY_GO =
      "the node was there before: if it is a container or has a time to live, which nobody can"
          + " tell, members delete it when it has no children, and it is made again within a"
          + " minute";
  private static final Finding NO_OWNER =
      Finding.bad(Reason.OPEN_NODES, "spec.owner is not set, so everybody may do everything");
  private static final Finding AS_FOUND =
      Finding.bad(
          Reason.OPEN_NODES,
          "spec.owner is not set, so the lists that were found say who may what");

  /**
   * How things are with a tree.
   *
   * @param isProtected whether it is open to others; empty before that is known
   * @param made whether applications have it
   * @param early whether more will be known in a moment, so that this may be no news
   */
  record Kept(
      Finding ready, Optional<Finding> isProtected, boolean made, boolean early, Duration next) {
    static Kept refused(Finding why, boolean made) {
      return new Kept(why, Optional.empty(), made, false, Pace.after(why));
    }
  }

  /** What a pass knows of a znode. */
  private record Pass(
      ZookeeperZnode znode,
      KnownEnsemble ensemble,
      ZnodeRecords.Present present,
      ZnodeRecord noted,
      boolean ours,
      Instant now) {
    /** Operators before this one did not write down where a top node comes from. */
    Optional<TopNode> top() {
      var usual = Boolean.TRUE.equals(znode.getSpec().adopt()) ? TopNode.FOUND : TopNode.MADE;
      return ours ? noted.top().or(() -> Optional.of(usual)) : Optional.empty();
    }

    ResourceID id() {
      return ResourceID.fromResource(znode);
    }

    ResourceID cluster() {
      return EnsembleLookup.id(znode, znode.getSpec().clusterRef());
    }
  }

  private Pass begin(ZookeeperZnode znode, KnownEnsemble ensemble) {
    var path = ZnodePath.of(znode);
    var present = records.read(znode);
    var left = directory.leftTo(znode);
    boolean isNoted = present.isOf(path);
    // The ConfigMap is in the resource's namespace, where it may have been written by hand.
    boolean isWithinReach = ZnodePath.isWithinReach(znode, ensemble.ensemble().names().namespace());
    return new Pass(
        znode,
        ensemble,
        present,
        isNoted ? present.read() : left.orElse(ZnodeRecord.NONE),
        isWithinReach && (isNoted || Neighbours.wasMade(znode) || left.isPresent()),
        clock.instant());
  }

  Kept keep(ZookeeperZnode znode, KnownEnsemble ensemble) throws RequestFailedException {
    var pass = begin(znode, ensemble);
    if (pass.present().isForeign()) {
      return refuse(pass, pass.present().conflict(znode));
    }
    var reader = reader(pass);
    return switch (reader.read(pass.now())) {
      case ZnodeReader.Read.Refused(Finding why) -> refuse(pass, why);
      case ZnodeReader.Read.TooEarly(Finding why) ->
          new Kept(why, Optional.empty(), pass.ours(), true, Pace.SOON);
      case ZnodeReader.Read.Wanted(WantedTree tree) -> make(pass, tree);
    };
  }

  private ZnodeReader reader(Pass pass) {
    return new ZnodeReader(pass.znode(), pass.ensemble(), directory, pass.noted(), pass.ours());
  }

  private Kept make(Pass pass, WantedTree wanted) throws RequestFailedException {
    if (pass.present().isOf(wanted.path())) {
      // Whom the next operator has to take out of lists again, if this one ends here.
      write(pass, wanted, pass.top(), false);
    }
    try (var session = sessions.apply(pass.ensemble())) {
      var maker = maker(session, pass);
      var made = pass.top().isPresent() ? maker.make(wanted, pass.top().get()) : maker.make(wanted);
      return switch (made) {
        case TreeMaker.Made.Refused(Finding why) -> refuse(pass, why);
        case TreeMaker.Made.Done(WantedTree tree, boolean changed, TopNode top) -> {
          if (changed) {
            walks.again(pass.id());
          }
          var quota = maker.limit(tree);
          var known = know(pass, tree);
          place(pass, tree, known, write(pass, tree, Optional.of(top), known.isCurrent()));
          yield new Kept(
              quota.orElseGet(() -> ready(tree, top, pass.now())),
              isProtected(tree, known),
              true,
              false,
              Pace.shorter(
                  top == TopNode.FOUND ? WHILE_IT_MAY_GO : Pace.AT_REST,
                  Pace.until(known.next(), pass.now())));
        }
      };
    }
  }

  private TreeMaker maker(TreeSession session, Pass pass) {
    return new TreeMaker(
        session,
        directory.usersOf(pass.cluster()),
        name -> directory.isGone(name, pass.now()),
        pass.now());
  }

  private TreeWalks.Known know(Pass pass, WantedTree tree) {
    return walks.know(
        pass.id(), tree, directory.usersOf(pass.cluster()), () -> sessions.apply(pass.ensemble()));
  }

  /** Tells why a resource is refused; what it had before stays and is kept. */
  Kept refuse(ZookeeperZnode znode, KnownEnsemble ensemble, Finding why) {
    return refuse(begin(znode, ensemble), why);
  }

  /** A resource that never had access must not delay the password rotation of users it names. */
  void deny(ZookeeperZnode znode) {
    if (!Neighbours.wasMade(znode)) {
      directory.place(ResourceID.fromResource(znode), Place.NONE);
    }
  }

  private Kept refuse(Pass pass, Finding why) {
    if (!pass.ours()) {
      directory.place(pass.id(), Place.NONE);
      return Kept.refused(why, false);
    }
    var tree = reader(pass).kept(pass.now());
    try (var session = sessions.apply(pass.ensemble())) {
      maker(session, pass).lead(tree);
    } catch (RequestFailedException _) {
      // The walk tries it again; what is wrong with the resource is still true.
      return Kept.refused(why, true);
    }
    var known = know(pass, tree);
    place(pass, tree, known, pass.noted());
    return new Kept(
        why,
        isProtected(tree, known),
        true,
        false,
        Pace.shorter(Pace.after(why), Pace.until(known.next(), pass.now())));
  }

  /**
   * @param top where the top node comes from, as far as that is known
   * @param isDone whether nobody is in any list any more who has to go
   */
  private ZnodeRecord write(Pass pass, WantedTree tree, Optional<TopNode> top, boolean isDone) {
    var granted = new TreeSet<>(tree.rule().access().keySet());
    if (tree.ownership().isOwned()) {
      granted.add(tree.ownership().owner());
    }
    if (!isDone) {
      granted.addAll(tree.rule().revoked());
    }
    var ownership = isDone ? tree.ownership().cleared(pass.now()) : tree.ownership();
    var noted = new ZnodeRecord(ownership, granted, top);
    records.write(pass.znode(), tree.path(), noted, pass.ensemble(), pass.present());
    return noted;
  }

  private void place(Pass pass, WantedTree tree, TreeWalks.Known known, ZnodeRecord noted) {
    directory.place(
        pass.id(),
        new Place(
            tree.path(),
            Optional.of(tree.ownership())
                .filter(Ownership::isOwned)
                .map(ownership -> Identity.user(ownership.owner())),
            known.logins(),
            noted,
            Instant.parse(pass.znode().getMetadata().getCreationTimestamp())));
  }

  private static Finding ready(WantedTree tree, TopNode top, Instant now) {
    var text = new StringJoiner("; ").add(READY.message());
    var leaving = new TreeSet<String>();
    tree.ownership()
        .leaving()
        .forEach((who, end) -> {
          if (tree.ownership().isOwned() && end.isAfter(now)) {
            leaving.add("%s until %s".formatted(who, end.truncatedTo(ChronoUnit.SECONDS)));
          }
        });
    if (!leaving.isEmpty()) {
      text.add("who had the path before may go on: " + String.join(", ", leaving));
    }
    if (top == TopNode.FOUND) {
      text.add(MAY_GO);
    }
    return Finding.good(READY.reason(), text.toString());
  }

  private static Optional<Finding> isProtected(WantedTree tree, TreeWalks.Known known) {
    if (!tree.ownership().isOwned()) {
      return Optional.of(tree.ownership().owner().equals(Ownership.OTHERS) ? AS_FOUND : NO_OWNER);
    }
    return known
        .last()
        .map(Survey::finding)
        .or(() ->
            known
                .failure()
                .map(why ->
                    Finding.bad(
                        Reason.WAITING_FOR_CLUSTER, "the nodes cannot be looked at: " + why)));
  }
}

package dev.quorate.simulation;

import dev.quorate.desired.DesiredResources;
import dev.quorate.desired.config.Scripts;
import dev.quorate.execute.Executor;
import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.QuorumView;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MemberId;
import dev.quorate.model.MembershipChange;
import dev.quorate.model.Names;
import dev.quorate.model.PodNames;
import dev.quorate.model.Reason;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.model.TlsStage;
import dev.quorate.model.Topology;
import dev.quorate.plan.Action;
import dev.quorate.plan.Plan;
import dev.quorate.planner.PassIntervals;
import dev.quorate.planner.Planner;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.testing.Ensembles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The operator: the real planner and executor, from which precautions can be taken away. */
final class Operator {
  private static final Scripts SCRIPTS = Scripts.shipped();
  static final Names NAMES = Ensembles.three().names();

  private record Rendering(
      Map<String, String> config, boolean encrypted, int wanted, Topology topology) {}

  private record Wanted(int voters, int template) {}

  private record Planned(World seen, World probed, Members silent, Plan plan, QuorumView quorum) {
    boolean isOf(World otherSeen, World otherProbed, Members otherSilent) {
      return seen.equals(otherSeen) && probed.equals(otherProbed) && silent.equals(otherSilent);
    }
  }

  /**
   * A pass.
   *
   * @param world as it is afterwards
   * @param writes how many writes were tried
   */
  record Pass(World world, Plan plan, int writes) {}

  private static final Topology ANY =
      new Topology(1, 0, List.of(NAMES.serverLine(new MemberId(1), Role.VOTER)), true, 1);

  private final Executor executor = new Executor();
  private final Planner planner =
      new Planner(this::render, new PassIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));
  private final Map<Rendering, DesiredResources> rendered = new HashMap<>();
  private final Map<Wanted, Ensemble> ensembles = new HashMap<>();
  private final Set<Gate> open;
  private final Person person;
  private Planned last;

  /**
   * @param open precautions that are left out
   */
  Operator(Set<Gate> open) {
    this(open, Person.NOBODY);
  }

  /**
   * @param person who approves what lies ahead
   */
  Operator(Set<Gate> open, Person person) {
    this.open = Set.copyOf(open);
    this.person = person;
  }

  private Ensemble ensemble(int voters, int template) {
    return ensembles.computeIfAbsent(
        new Wanted(voters, template), wanted -> ensemble(wanted).build());
  }

  private static Ensembles ensemble(Wanted wanted) {
    var ensemble = Ensembles.of(wanted.voters());
    return switch (wanted.template()) {
      case 0 -> ensemble;
      case World.FOLLOWERS_ONLY -> ensemble.config("tickTime", "1800");
      case World.ENCRYPTED -> ensemble.tls(false);
      default -> ensemble.config("tickTime", "1900");
    };
  }

  /** What the person has written is not kept. */
  private Ensemble wanted(World seen) {
    return person.isAsked()
        ? person.ensemble(ensemble(new Wanted(seen.wanted(), seen.spec().template())))
        : ensemble(seen.wanted(), seen.spec().template());
  }

  /** The revisions of the templates. */
  private List<String> revisions() {
    return IntStream.rangeClosed(0, World.ENCRYPTED)
        .mapToObj(template ->
            template > World.FOLLOWERS_ONLY
                ? render(ensemble(1, World.ENCRYPTED), speaking(World.tls(template)))
                : render(ensemble(1, template), ANY))
        .map(desired -> desired.revisions().voters())
        .toList();
  }

  private static Topology speaking(TlsStage stage) {
    return new Topology(
        ANY.voterReplicas(),
        ANY.observerReplicas(),
        ANY.servers(),
        ANY.formed(),
        ANY.maxUnavailable(),
        ANY.addresses(),
        stage,
        false,
        false,
        Optional.empty(),
        false,
        false,
        Optional.empty(),
        PodNames.TO_PODS);
  }

  private DesiredResources render(Ensemble ensemble, Topology topology) {
    var listed =
        open.contains(Gate.SYNCED_BEFORE_LISTED) ? withEarlyJoiner(ensemble, topology) : topology;
    return rendered.computeIfAbsent(
        new Rendering(ensemble.config(), ensemble.tls().isPresent(), ensemble.voters(), listed),
        r -> DesiredResources.of(ensemble, r.topology(), SCRIPTS));
  }

  private static Topology withEarlyJoiner(Ensemble ensemble, Topology topology) {
    SortedSet<MemberId> missing = new TreeSet<>(ensemble.voterIds());
    topology.servers().forEach(s -> missing.remove(s.id()));
    List<ServerLine> servers = new ArrayList<>(topology.servers());
    if (!missing.isEmpty()) {
      servers.add(NAMES.serverLine(missing.first(), Role.OBSERVER));
    }
    return new Topology(
        topology.voterReplicas(), 0, servers, topology.formed(), topology.maxUnavailable());
  }

  /** A pass that sees everything as it is, and in which nothing goes wrong. */
  Pass pass(World world) {
    return pass(world, world, world, Mishap.NO, true);
  }

  /**
   * A pass.
   *
   * @param cached the world as it was when the caches were last filled
   * @param probed the world as it was when the servers were asked
   * @param world the world in which the plan is executed
   * @param fromBelow which followers acknowledge first
   */
  Pass pass(World cached, World probed, World world, Mishap mishap, boolean fromBelow) {
    World seen = withMissingReadLive(cached, probed);
    var planned = plan(seen, probed, mishap.silent());
    Plan plan = planned.plan();
    var writer =
        new SimWriter(
            new SimWriter.Look(seen, probed.term(), revisions(), planned.quorum()),
            world,
            mishap,
            open,
            fromBelow);
    var outcomes = executor.execute(plan, writer);
    World after = writer.world();
    boolean told = outcomes.failure().isEmpty() || mishap.equals(Mishap.NO);
    return new Pass(
        told && plan.formedVersion().isPresent() && after.wanted() > 0
            ? after.withFormedInStatus(true)
            : after,
        plan,
        writer.writes());
  }

  /**
   * What can go wrong in a pass is tried with the same plan, one mishap after the other; but a
   * person may have written something in between.
   */
  private Planned plan(World seen, World probed, Members silent) {
    if (person.isAsked()) {
      return planned(seen, probed, silent);
    }
    if (last == null || !last.isOf(seen, probed, silent)) {
      last = planned(seen, probed, silent);
    }
    return last;
  }

  private Planned planned(World seen, World probed, Members silent) {
    var ensemble = wanted(seen);
    var state =
        new Sight(seen, probed, silent, this::view)
            .state(ensemble, render(ensemble, ANY), revisions());
    Plan plan = planner.plan(ensemble, person.state(state));
    person.sees(plan);
    List<Action> actions = new ArrayList<>(plan.actions());
    if (open.contains(Gate.LISTED_BEFORE_VOTE)) {
      actions.sort(
          Comparator.comparing(a ->
              a instanceof Action.Apply(var o)
                  && o.getMetadata().getName().endsWith("-membership")));
    }
    if (open.contains(Gate.LEADER_LAST)) {
      actions.replaceAll(a -> highestFirst(lowestFirst(a, seen), seen));
    }
    if (open.contains(Gate.ONE_RESTART) && plan.stage().reason() == Reason.MEMBERS_NOT_READY) {
      seen.outdated().ordinals().limit(1).forEach(i -> actions.add(eviction(i, seen)));
    }
    var changed =
        new Plan(
            plan.stage(),
            actions,
            plan.blockers(),
            plan.health(),
            plan.revisions(),
            plan.formedVersion(),
            plan.ahead(),
            plan.requeue(),
            plan.onRejection());
    return new Planned(seen, probed, silent, changed, state.quorum());
  }

  private static Action lowestFirst(Action action, World seen) {
    return action instanceof Action.EvictPod
        ? eviction(seen.outdated().ordinals().findFirst().orElseThrow(), seen)
        : action;
  }

  private static Action.EvictPod eviction(int ordinal, World seen) {
    var id = MemberId.of(Role.VOTER, ordinal);
    var uid = seen.member(ordinal).pod().orElseThrow().uid();
    return new Action.EvictPod(id, NAMES.pod(id), Integer.toString(uid), "1", false, "first");
  }

  private static Action highestFirst(Action action, World seen) {
    if (!(action instanceof Action.Reconfigure r) || r.change().leaving().isEmpty()) {
      return action;
    }
    var surplus = Members.of(r.from().voters()).minus(Members.first(seen.wanted()));
    MemberId highest = surplus.ids().last();
    return new Action.Reconfigure(
        highest, MembershipChange.leave(highest), r.from(), r.through(), r.message());
  }

  private QuorumView view(Collection<ObservedMember> members, World servers) {
    var view = QuorumView.of(NAMES, members);
    if (!open.contains(Gate.SYNCED_BEFORE_VOTE) || !view.isAvailable()) {
      return view;
    }
    SortedSet<MemberId> joinable = new TreeSet<>();
    members.stream()
        .filter(m -> m.pod().isPresent())
        .map(ObservedMember::id)
        .filter(id -> view.config().ifKnown().orElseThrow().server(id).isEmpty())
        .forEach(joinable::add);
    return new QuorumView(
        view.leader(), view.config(), view.synced(), joinable, view.observing(), view.foreign());
  }

  Set<Gate> open() {
    return open;
  }

  /** As the object reader does: what is in no cache is asked for. */
  private static World withMissingReadLive(World cached, World live) {
    World seen =
        cached.password() < 0 && live.password() >= 0 ? cached.withOtherPassword() : cached;
    if (cached.listed().isEmpty()) {
      seen = seen.withListed(live.listed());
    }
    if (cached.pods().isEmpty()) {
      seen = seen.withSet(live.set());
      for (int i = 0; i < live.members().size(); i++) {
        var claim = live.member(i).claim();
        seen = seen.change(i, m -> m.with(claim));
      }
    }
    return seen;
  }

  /** Whether the operator says that there is nothing to do, and does nothing. */
  boolean rests(World world) {
    var pass = pass(world);
    return pass.writes() == 0
        && pass.world().equals(world)
        && pass.plan().stage().reason() == Reason.ENSEMBLE_READY
        && world.in(Mode.DOWN).and(world.committed().voters()).isEmpty();
  }
}

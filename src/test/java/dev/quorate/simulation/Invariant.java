package dev.quorate.simulation;

import dev.quorate.model.quorum.TlsStage;
import dev.quorate.simulation.Member.Mode;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The properties that every transition of the simulation must preserve. */
enum Invariant {
  /** The leader's history contains every committed transaction (I7). */
  NOTHING_LOST {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return after
          .inMode(Mode.LEADING)
          .ordinals()
          .anyMatch(i -> after.member(i).disk().transactions() != after.history());
    }
  },
  /** There is at most one leader, because two could both commit. */
  ONE_LEADER {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return after.inMode(Mode.LEADING).count() > 1;
    }
  },
  /**
   * Every committed voter is in the membership ConfigMap, so that its volume is trusted when it
   * restarts.
   */
  COMMITTED_ARE_LISTED {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return !hasUnrecordedVoter(before) && hasUnrecordedVoter(after);
    }

    private boolean hasUnrecordedVoter(SimState simState) {
      return simState.membership().isPresent()
          && !simState.committed().voters().isSubsetOf(simState.membership().get().all());
    }
  },
  /**
   * Every committed voter has a pod or will get one: pods are removed only after their members have
   * left (I5).
   */
  COMMITTED_HAVE_PODS {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return !hasVoterWithoutPod(before) && hasVoterWithoutPod(after);
    }

    private boolean hasVoterWithoutPod(SimState simState) {
      return simState.replicas().isPresent()
          && simState.replicas().get() < simState.committed().voters().requiredReplicas();
    }
  },
  /** Before pods are removed, a write has committed without their members (I5). */
  BARRIER_BEFORE_PODS_GO {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return before.replicas().isPresent()
          && after.replicas().isPresent()
          && after.replicas().get() < before.replicas().get()
          && after.history() <= after.committed().transactionIndex();
    }
  },
  /** One member joins or leaves at a time (I3). */
  ONE_CHANGE {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      MemberBitSet one = before.committed().voters();
      MemberBitSet other = after.committed().voters();
      return !one.isEmpty()
          && !other.isEmpty()
          && one.minus(other).or(other.minus(one)).count() > 1;
    }
  },
  /**
   * No action of the operator causes an outage, unless the leader itself leaves (I1, I6). Restarts
   * have a separate invariant.
   */
  SERVICE_CONTINUES {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return actor != Actor.ADVERSARY
          && actor != Actor.LATE
          && before.leader().isPresent()
          && after.leader().isEmpty()
          && PodLifecycle.terminating(before).and(before.committed().voters()).isEmpty()
          && after.committed().voters().contains(before.leader().getAsInt());
    }
  },
  /** A promotion does not reduce the number of failures that the ensemble tolerates (I4). */
  JOINER_KEEPS_MARGIN {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return actor == Actor.OPERATOR
          && after.committed().voters().count() > before.committed().voters().count()
          && after.mayLose() < before.mayLose();
    }
  },
  /** When a voter restarts, the others still form a quorum (I1), unless it is the only voter. */
  RESTART_KEEPS_QUORUM {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      MemberBitSet voters = after.committed().voters();
      MemberBitSet restarted =
          terminating(after).minus(terminating(before)).and(before.committed().voters());
      return actor != Actor.ADVERSARY
          && voters.count() > 1
          && !restarted.and(voters).isEmpty()
          && !after.synced().minus(terminating(after)).isMajorityOf(voters);
    }

    private MemberBitSet terminating(SimState simState) {
      return PodLifecycle.terminating(simState);
    }
  },
  /**
   * Without a leader, no running member is stopped until the previously stopped one runs again. A
   * new template that does not start then costs only one member. A template on which a member has
   * just been the leader is known to start. A server that has never served may also return to a
   * template on which another member has served.
   */
  ONE_RESTART_WITHOUT_LEADER {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      MemberBitSet voters = before.committed().voters();
      MemberBitSet withData =
          before.membersWhere(m -> m.disk().hasDatabase() || !before.clock().isRunning());
      MemberBitSet down = before.inMode(Mode.DOWN).and(voters);
      MemberBitSet stopped = after.inMode(Mode.DOWN).and(voters).and(withData).minus(down);
      MemberBitSet served =
          before.membersWhere(m -> m.pod().filter(pod -> pod.status().wasReady()).isPresent());
      boolean hasTemplateServed = !served.isSubsetOf(before.outdated());
      MemberBitSet mayReturn = before.outdated().minus(served);
      return actor == Actor.OPERATOR
          && before.leader().isEmpty()
          && before.inMode(Mode.DEPOSED).isSubsetOf(before.outdated())
          && !stopped.isEmpty()
          && !(hasTemplateServed && stopped.isSubsetOf(mayReturn))
          && !down.minus(before.outdated()).isEmpty();
    }
  },
  /** The data of a member that has left is never used by a voter again (I7). */
  LEFT_IS_LEFT {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return after.members().stream().anyMatch(m -> m.mode() == Mode.LOOKING && m.disk().left());
    }
  },
  /**
   * A request begins at most one history, with the requested data, and only when the previous
   * history can no longer serve (I14).
   */
  ONE_HISTORY {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return !after.lineage().violation().isEmpty();
    }
  },

  /** Only a fault or the user destroys the last copy of the data. */
  LAST_COPY_STAYS {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return actor == Actor.OPERATOR && hasLastingCopy(before) && !hasLastingCopy(after);
    }

    // Ephemeral data does not last if its pod is about to be deleted.
    private boolean hasLastingCopy(SimState state) {
      var copies = state.membersWhere(m -> m.disk().hasServed());
      var lasting =
          MemberBitSet.first(state.replicas().orElse(0)).minus(PodLifecycle.terminating(state));
      return !(state.has(SimState.Option.EPHEMERAL) ? copies.and(lasting) : copies).isEmpty();
    }
  },

  /** Running members are at most one TLS stage apart, so that they can talk to each other (I13). */
  COMPATIBLE_STAGES {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      var stages =
          after.members().stream()
              .filter(m -> m.mode() != Mode.DOWN)
              .map(m ->
                  List.of(TlsStage.values())
                      .indexOf(SimTemplate.tls(m.pod().orElseThrow().template())))
              .toList();
      return stages.stream()
          .anyMatch(one -> stages.stream().anyMatch(other -> Math.abs(one - other) > 1));
    }
  },

  /**
   * When a voter is evicted, clients know the address of another member despite their DNS cache.
   */
  CLIENTS_KNOW_AN_ADDRESS {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      var evicted =
          after
              .membersWhere(m ->
                  m.pod().filter(p -> p.termination() == Member.Termination.TO_RESTART).isPresent())
              .minus(PodLifecycle.terminating(before));
      var others = before.ready().minus(evicted);
      return actor == Actor.OPERATOR
          && before.clock().isRunning()
          && !evicted.isEmpty()
          && !others.isEmpty()
          && !SimObserver.isServing(before)
          && others.ordinals().allMatch(i -> before.clock().age(i) < 30);
    }
  },

  /**
   * While a change is held back, no StatefulSet gets a template that no pod has, so a recreated pod
   * cannot get it either (I17). The exception is the correction of a setting that has caused an
   * outage.
   */
  HELD_CHANGE_STAYS_HELD {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      if (SimState.HOLDS.stream().noneMatch(before::has)) {
        return false;
      }
      var inUse = templates(before);
      boolean needsCorrection =
          before.leader().isEmpty() && inUse.contains(SimTemplate.FOLLOWERS_ONLY);
      return !needsCorrection && !inUse.containsAll(templates(after));
    }

    // The observers' StatefulSet is ignored while it has no replicas.
    private Set<Integer> templates(SimState state) {
      var observers = state.observer().statefulSet().filter(set -> set.replicas() > 0);
      var pods =
          Stream.concat(
              state.members().stream().flatMap(m -> m.pod().stream()),
              state.observer().pod().stream());
      return Stream.concat(
              Stream.concat(state.statefulSet().stream(), observers.stream())
                  .map(SimState.SimStatefulSet::template),
              pods.map(Member.Pod::template))
          .collect(Collectors.toSet());
    }
  },

  /** Once the faults stop, the ensemble converges to its spec. {@link FaultFreeRun} checks this. */
  CONVERGES {
    @Override
    boolean isViolated(SimState before, SimState after, Actor actor) {
      return false;
    }
  };

  /** The cause of a transition. */
  enum Actor {
    /** A reconciliation without interference. */
    OPERATOR,
    /** Kubernetes, or a reconciliation with interference that did not itself harm any process. */
    PLATFORM,
    /** A fault, or a reconciliation during which a fault occurs. */
    ADVERSARY,
    /**
     * An abandoned request that is executed late, on the configuration for which it was made. This
     * cannot be prevented; the next reconciliation reads the result.
     */
    LATE
  }

  abstract boolean isViolated(SimState before, SimState after, Actor actor);

  /**
   * The operator briefly removes all pods to reduce the initial voters, before any client writes.
   */
  private static boolean isBootstrapRestarting(SimState state) {
    return state.statefulSet().filter(set -> set.bootstrap() && set.replicas() == 0).isPresent()
        && !state.clientsAdmitted();
  }

  /** Such an ensemble forms again with the voters of the spec, so its old membership is void. */
  private static boolean hasLostAllEphemeralData(SimState state) {
    return state.has(SimState.Option.EPHEMERAL)
        && state.members().stream().noneMatch(m -> m.disk().hasServed());
  }

  /** These invariants also hold while the members are stopped on purpose, or no data is left. */
  private boolean holdsDuringOutage() {
    return switch (this) {
      case NOTHING_LOST,
          ONE_LEADER,
          ONE_HISTORY,
          LAST_COPY_STAYS,
          COMPATIBLE_STAGES,
          HELD_CHANGE_STAYS_HELD ->
          true;
      default -> false;
    };
  }

  static Optional<Invariant> findViolated(SimState before, SimState after, Actor actor) {
    return findViolated(before, after, actor, EnumSet.allOf(Invariant.class));
  }

  static Optional<Invariant> findViolated(
      SimState before, SimState after, Actor actor, Set<Invariant> invariants) {
    boolean isOutage =
        before.lineage().isOutageWanted()
            || hasLostAllEphemeralData(before)
            || isBootstrapRestarting(after);
    for (Invariant invariant : invariants) {
      boolean applies = !isOutage || invariant.holdsDuringOutage();
      if (applies && invariant.isViolated(before, after, actor)) {
        return Optional.of(invariant);
      }
    }
    return Optional.empty();
  }
}

package dev.quorate.ensemble.request;

import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.request.Request.Kind;
import dev.quorate.ensemble.request.Request.State;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.Reason;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The destructive requests that the operator has seen for one ensemble, oldest first. An annotation
 * alone cannot show whether it is new, because Git or a backup tool can write it again at any time.
 * So the operator stores this history in a ConfigMap, and acts only on requests that it shows as
 * open.
 *
 * <p>A replacement is forgotten when its annotation is gone, because its value is always {@code
 * true}. The operator resets that annotation when the request has become void.
 *
 * @param clusterUid the UID of the ZookeeperCluster that the history was written for
 */
public record RequestHistory(String clusterUid, List<Request> requests) {
  private static final int MAX_REQUESTS = 100;

  private static final Set<Reason> CONFIGURED_WAITS =
      Set.of(Reason.WAITING_FOR_APPROVAL, Reason.WAITING_FOR_WINDOW, Reason.WAITING_FOR_TURN);

  public RequestHistory {
    requests = List.copyOf(requests);
  }

  public Optional<Request> find(Request request) {
    return requests.stream().filter(request::isSameAs).findFirst();
  }

  /** Returns the history for a resource. A recreated resource continues no earlier request. */
  public RequestHistory forResource(String uid, ObservedState state) {
    return uid.equals(clusterUid)
        ? this
        : new RequestHistory(uid, requests).map(request -> inherit(request, state));
  }

  /** Ends a request that was made for an earlier resource. */
  public static Request inherit(Request request, ObservedState state) {
    if (request.state().isVoid()) {
      return request;
    }
    boolean hasRun =
        request.kind() != Kind.REPLACEMENT
            && (!request.state().isPending() || hasBegunHistory(request, state));
    return request.withState(hasRun ? State.FINISHED : State.INHERITED, state.now());
  }

  /**
   * Whether a restore or recovery whose record is lost has finished, although the ensemble has no
   * quorum now. With a quorum, {@link #update} finds out how far it has progressed.
   */
  public static boolean hasFinishedBeforeOutage(Request request, ObservedState state) {
    if (state.quorum().isAvailable() || !hasBegunHistory(request, state)) {
      return false;
    }
    return switch (request.kind()) {
      case RESTORE ->
          state
              .statefulSet(Role.VOTER)
              .flatMap(StatefulSetFacts::template)
              .filter(template -> !template.restoresBackup())
              .isPresent();
      case RECOVERY -> FormationState.of(state).recordedVoters().size() > 1;
      case REPLACEMENT -> false;
    };
  }

  /**
   * Adds new requests, and advances all requests to the observed state.
   *
   * @param annotated the requests that annotations make now, each in the state that applies if it
   *     is new
   */
  public RequestHistory update(List<Request> annotated, ObservedState state) {
    boolean isCleanedUp =
        state.quorum().isAvailable()
            && annotated.stream().allMatch(request -> request.kind() == Kind.REPLACEMENT);
    var all = new ArrayList<Request>();
    for (var known : requests) {
      if (annotated.stream().anyMatch(known::isSameAs)) {
        all.add(known);
      } else if (known.state() == State.FINISHED && isCleanedUp) {
        // This tells an annotation that returns from one that has stayed.
        all.add(known.withState(State.CANCELED, state.now()));
      } else if (known.kind() != Kind.REPLACEMENT) {
        all.add(withoutAnnotation(known, state));
      }
    }
    annotated.stream().filter(request -> find(request).isEmpty()).forEach(all::add);
    while (all.size() > MAX_REQUESTS) {
      all.stream()
          .filter(old -> annotated.stream().noneMatch(old::isSameAs))
          .findFirst()
          .ifPresentOrElse(all::remove, all::removeFirst);
    }
    return new RequestHistory(clusterUid, all).map(request -> advance(request, state));
  }

  /**
   * A request that has begun its history can no longer be canceled, but a later one replaces it.
   */
  private static Request withoutAnnotation(Request request, ObservedState state) {
    if (hasBegunHistory(request, state)) {
      return request;
    }
    return switch (request.state()) {
      case WAITING, HELD -> request.withState(State.CANCELED, state.now());
      case STARTED -> request.withState(State.FINISHED, state.now());
      default -> request;
    };
  }

  private static Request advance(Request request, ObservedState state) {
    var now = state.now();
    boolean hasQuorum = state.quorum().isAvailable();
    boolean isOverdue = now.isAfter(RequestExpiry.after(request.since()));
    return switch (request.state()) {
      case WAITING, HELD -> advancePending(request, state, isOverdue);
      case STARTED ->
          hasQuorum && request.kind() != Kind.REPLACEMENT
              ? request.withState(State.SERVING, now)
              : request;
      case SERVING -> isOverdue ? request.withState(State.FINISHED, now) : request;
      default -> request;
    };
  }

  private static Request advancePending(Request request, ObservedState state, boolean isOverdue) {
    var now = state.now();
    if (request.kind() == Kind.REPLACEMENT
        ? hasLeft(request.value(), state)
        : hasBegunHistory(request, state)) {
      return advance(request.withState(State.STARTED, now), state);
    }
    // Otherwise the request would start a recovery during the next leader election.
    if (request.kind() == Kind.RECOVERY && state.quorum().isAvailable()) {
      return request.withState(State.REFUSED, now);
    }
    return request.state() == State.WAITING && isOverdue
        ? request.withState(State.EXPIRED, now)
        : request;
  }

  private static boolean hasBegunHistory(Request request, ObservedState state) {
    var marker =
        request.kind() == Kind.RESTORE
            ? NewHistoryRequest.restoreMarker(request.value())
            : request.value();
    return state.history().filter(marker::equals).isPresent();
  }

  private static boolean hasLeft(String pod, ObservedState state) {
    return state.members().values().stream()
        .filter(member -> member.pod().filter(facts -> facts.name().equals(pod)).isPresent())
        .anyMatch(member ->
            state
                .quorum()
                .config()
                .ifKnown()
                .filter(config -> config.server(member.id()).isEmpty())
                .isPresent());
  }

  /** Stops or restarts the time limits, depending on what the plan waits for. */
  public RequestHistory afterPlanning(Plan plan, ObservedState state, boolean wantsSeveralVoters) {
    boolean areMembersJoining =
        plan.stage().reason() == Reason.ADDING_MEMBER
            || !state.isFullyHealthy()
            || (wantsSeveralVoters && state.quorum().synced().size() == 1);
    return map(request -> {
      if (request.state().isPending()) {
        return request.withState(
            isHeld(request, plan, state) ? State.HELD : State.WAITING, state.now());
      }
      return request.state() == State.SERVING && !areMembersJoining
          ? request.withState(State.FINISHED, state.now())
          : request;
    });
  }

  /** Restarts the time limits, because the operator follows no invalid spec. */
  public RequestHistory afterRejectedSpec(ObservedState state) {
    return map(request ->
        request.state() == State.HELD ? request.withState(State.WAITING, state.now()) : request);
  }

  /**
   * A replacement also waits for its turn while an earlier one rejoins. A restore or recovery waits
   * for pods to terminate, and no client can write during that time.
   */
  private static boolean isHeld(Request request, Plan plan, ObservedState state) {
    var stage = plan.stage().reason();
    if (request.kind() != Kind.REPLACEMENT) {
      return stage == Reason.RECOVERING && state.replicas(Role.VOTER) == 0;
    }
    return CONFIGURED_WAITS.contains(stage)
        || (stage == Reason.ADDING_MEMBER
            && plan.blockers().stream().noneMatch(blocker -> blocker.reason().needsManualAction()));
  }

  /**
   * Whether the planner may see the annotation of a restore or recovery. It sees a refused recovery
   * only while it has to refuse it again.
   */
  public static boolean isInEffect(Request request, ObservedState state) {
    return isOpen(request) || (request.state() == State.REFUSED && state.quorum().isAvailable());
  }

  /**
   * Whether the status reports that the annotation of this request has no effect. That of the
   * latest finished request may stay, but during an outage the user may have set the same value
   * again.
   */
  public static boolean isIgnored(Request request, ObservedState state) {
    return request.state() == State.FINISHED
        ? !state.quorum().isAvailable() || !hasBegunHistory(request, state)
        : request.state().isVoid() && !isInEffect(request, state);
  }

  /**
   * Returns the restore or recovery that the operator completes although its annotation is gone.
   * The membership already names one member as the only voter. Without the backup, that member
   * would start with its own data, which may lack acknowledged writes.
   *
   * @param annotated the requests that annotations make now; one that is in effect takes precedence
   */
  public Optional<Request> findWithdrawnTooLate(List<Request> annotated, ObservedState state) {
    var open =
        requests.stream()
            .filter(r -> r.kind() != Kind.REPLACEMENT && isInEffect(r, state))
            .toList();
    return open.stream().anyMatch(request -> annotated.stream().anyMatch(request::isSameAs))
        ? Optional.empty()
        : open.stream().filter(request -> request.state() == State.STARTED).findFirst();
  }

  /**
   * Whether a restore or recovery was open in the earlier history and has ended in this one. That
   * is correct only if the observed membership is current, because the request may just have begun.
   */
  public boolean endsRequestOf(RequestHistory earlier) {
    return earlier.requests.stream()
        .filter(old -> old.kind() != Kind.REPLACEMENT && isOpen(old))
        .anyMatch(old -> find(old).filter(RequestHistory::isOpen).isEmpty());
  }

  private static boolean isOpen(Request request) {
    return request.state().isPending() || request.state() == State.STARTED;
  }

  private RequestHistory map(UnaryOperator<Request> change) {
    return new RequestHistory(clusterUid, requests.stream().map(change).toList());
  }
}

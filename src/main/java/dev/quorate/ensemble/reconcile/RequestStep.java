package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.RestoreResultReader;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.Request.Kind;
import dev.quorate.ensemble.request.Request.State;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.ensemble.request.RequestMessages;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.status.RequestReport;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.EventPublisher;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of one reconciliation that keeps the {@link RequestHistory}, and hides requests that
 * have ended from validation and planning (invariant I14). It also runs for a paused ensemble and
 * for an invalid spec, because requests wait longest there. An ensemble without requests causes no
 * API call.
 */
final class RequestStep {
  private final RequestStore store;
  private final EventPublisher events;
  private final ObservedState state;
  private final RequestMessages messages;
  private final List<Request> annotated;

  private RequestHistory stored;
  private RequestHistory history;
  private Optional<String> failure = Optional.empty();
  private Reason stage = Reason.INVALID_SPEC;

  RequestStep(RequestStore store, EventPublisher events) {
    this.store = store;
    this.events = events;
    this.state = store.observation().state();
    this.messages = new RequestMessages(store.names());
    this.annotated = Stream.concat(clusterRequests(), replacements()).toList();
    this.stored = store.readCached().orElseGet(this::emptyHistory);
    this.history = updated(annotated);
  }

  private String uid() {
    return store.cluster().getMetadata().getUid();
  }

  private RequestHistory emptyHistory() {
    return new RequestHistory(uid(), List.of());
  }

  /** Validation rejects a longer value, so it never runs and need not be stored. */
  private Stream<Request> clusterRequests() {
    var annotations = store.cluster().getMetadata().getAnnotations();
    return Stream.of(Kind.RESTORE, Kind.RECOVERY)
        .flatMap(kind ->
            Stream.ofNullable(annotations == null ? null : annotations.get(kind.annotation()))
                .filter(value -> value.length() <= RecoveryRules.MAX_MARKER_LENGTH)
                .map(value -> new Request(kind, value, State.WAITING, state.now())));
  }

  private Stream<Request> replacements() {
    return state.members().values().stream()
        .filter(RequestStep::isToBeReplaced)
        .map(member -> store.names().pod(member.id()))
        .map(pod -> new Request(Kind.REPLACEMENT, pod, State.WAITING, state.now()));
  }

  private static boolean isToBeReplaced(ObservedMember member) {
    return member
        .pod()
        .map(pod -> pod.userRequests().replace())
        .orElseGet(() ->
            member
                .pvc()
                .filter(pvc -> pvc.replaceRequestPodUid().isPresent() && !pvc.beingDeleted())
                .isPresent());
  }

  private RequestHistory updated(List<Request> requests) {
    return stored.forResource(uid(), state).update(requests, state);
  }

  /**
   * Brings the stored history up to date, and cancels the replacements that have become void.
   *
   * @return false if the observed state still shows such a replacement, or an outdated membership,
   *     so that no plan may be based on it
   */
  boolean update() {
    if (history.equals(stored) && current().allMatch(this::needsNoAction)) {
      return true;
    }
    try {
      var existing = store.read();
      stored = existing.orElseGet(this::emptyHistory);
      boolean isNewResource =
          existing.filter(own -> own.clusterUid().equals(uid())).isEmpty()
              && state.objects().stream()
                  .noneMatch(o -> o.controllerUid().equals(Optional.of(uid())));
      history = updated(annotated.stream().map(r -> firstState(r, isNewResource)).toList());
      if (history.endsRequestOf(stored) && store.isObservedHistoryOutdated()) {
        return false;
      }
      stored.requests().stream()
          .filter(old -> old.kind() == Kind.REPLACEMENT && history.find(old).isEmpty())
          .forEach(canceled -> store.forgetReplacement(canceled.value()));
      save();
      voidReplacements().forEach(request -> store.cancelReplacement(request.value()));
      return voidReplacements().findAny().isEmpty();
    } catch (KubernetesClientException e) {
      failure = Optional.of(ApiRejection.message(e));
      return true;
    }
  }

  private boolean needsNoAction(Request request) {
    return request.kind() != Kind.REPLACEMENT && !request.state().isPending();
  }

  private Request firstState(Request request, boolean isNewResource) {
    if (stored.find(request).isPresent()) {
      return request;
    }
    if (isNewResource) {
      return RequestHistory.inherit(request, state);
    }
    if (RequestHistory.hasFinishedBeforeOutage(request, state)) {
      return new Request(request.kind(), request.value(), State.FINISHED, state.now());
    }
    var since = store.findWriteTime(request).filter(state.now()::isAfter).orElse(state.now());
    return new Request(request.kind(), request.value(), State.WAITING, since);
  }

  /** Returns the annotated requests in their current state. */
  private Stream<Request> current() {
    return annotated.stream().flatMap(request -> history.find(request).stream());
  }

  private Stream<Request> voidReplacements() {
    return current().filter(r -> r.kind() == Kind.REPLACEMENT && r.state().isVoid());
  }

  private Stream<Request> ignored() {
    return current().filter(request -> RequestHistory.isIgnored(request, state));
  }

  private void save() {
    if (!history.equals(stored)) {
      store.write(history);
      events.publish(
          store.cluster(),
          ignored()
              .filter(request -> !stored.requests().contains(request))
              .map(messages::ignored)
              .map(notice -> new ClusterEvent(notice.reason(), notice.member(), notice.message()))
              .toList());
      stored = history;
    }
  }

  /**
   * Returns the resource without the annotations of the requests that have ended, and with that of
   * a request that was withdrawn too late.
   */
  ZookeeperCluster effectiveResource() {
    var ended =
        current()
            .filter(r -> r.kind() != Kind.REPLACEMENT && !RequestHistory.isInEffect(r, state))
            .toList();
    var resumed = history.findWithdrawnTooLate(annotated, state);
    if (ended.isEmpty() && resumed.isEmpty()) {
      return store.cluster();
    }
    var metadata = new ObjectMetaBuilder(store.cluster().getMetadata());
    ended.forEach(request -> metadata.removeFromAnnotations(request.kind().annotation()));
    resumed.ifPresent(
        request -> metadata.addToAnnotations(request.kind().annotation(), request.value()));
    var copy = new ZookeeperCluster();
    copy.setMetadata(metadata.build());
    copy.setSpec(store.cluster().getSpec());
    copy.setStatus(store.cluster().getStatus());
    return copy;
  }

  /**
   * Records what the requests wait for, before the plan is executed.
   *
   * @return why the plan must not run: an unrecorded request could run a second time
   */
  Optional<Blocker> recordPlan(Plan plan) {
    stage = plan.stage().reason();
    boolean wantsSeveralVoters = !Integer.valueOf(1).equals(store.cluster().getSpec().replicas());
    trySave(history.afterPlanning(plan, state, wantsSeveralVoters));
    return failure
        .filter(_ -> current().anyMatch(r -> !needsNoAction(r) || r.state() == State.INHERITED))
        .map(cause ->
            Blocker.of(
                Reason.API_REFUSED,
                "the operator changes nothing while it cannot record the request in ConfigMap %s: %s"
                    .formatted(store.names().requestsConfigMap(), cause)));
  }

  /** Whether a restore or recovery serves, and its other members have yet to return. */
  boolean isRecovering() {
    return history.requests().stream().anyMatch(request -> request.state() == State.SERVING);
  }

  void recordRejectedSpec() {
    trySave(history.afterRejectedSpec(state));
  }

  private void trySave(RequestHistory next) {
    history = next;
    try {
      if (failure.isEmpty()) {
        save();
      }
    } catch (KubernetesClientException e) {
      failure = Optional.of(ApiRejection.message(e));
    }
  }

  RequestReport report() {
    var pending =
        current()
            .filter(r -> r.state().isPending() && messages.findStep(r, stage).isEmpty())
            .map(messages::pending);
    var resumed = history.findWithdrawnTooLate(annotated, state).map(messages::withdrawnTooLate);
    return new RequestReport(
        Stream.of(pending, ignored().map(messages::ignored), resumed.stream())
            .flatMap(notices -> notices)
            .toList(),
        history.requests().reversed().stream()
            .flatMap(request -> messages.findStep(request, stage).stream())
            .findFirst(),
        RestoreResultReader.find(store.observation().objects()));
  }
}

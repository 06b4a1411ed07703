package dev.quorate.simulation;

import dev.quorate.ensemble.plan.Plan;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.Member.Mark;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.Option;
import dev.quorate.simulation.Transitions.Transition;
import dev.quorate.testing.RestoreTrials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What users do besides scaling, and how they follow the advice of an ensemble that waits. */
final class SimAdministrator {
  private SimAdministrator() {}

  private static Transition act(String description, Supplier<SimState> next) {
    return new Transition(description, Actor.PLATFORM, next);
  }

  /** Returns the edits and requests that are valid in this state. */
  static List<Transition> choices(SimState state) {

    int template = state.spec().template();
    var choices =
        new ArrayList<>(
            List.of(
                act(
                    "TLS is switched",
                    () -> state.withTemplate(SimTemplate.withOtherTls(template))),
                act(
                    "observers are switched",
                    () -> state.with(Option.OBSERVER, !state.has(Option.OBSERVER))),
                act("recovery from member 0", () -> requestRecovery(state, 0))));
    for (var sasl : AuthStage.Sasl.values()) {
      choices.add(
          act("SASL " + sasl, () -> state.withTemplate(SimTemplate.withSasl(template, sasl))));
    }
    state
        .ready()
        .ordinals()
        .limit(2)
        .forEach(i ->
            choices.add(
                act(
                    "replace " + i,
                    () -> mark(state, MemberBitSet.only(i), Set.of(Mark.TO_REPLACE)))));
    if (!state.has(Option.EPHEMERAL)) {
      choices.add(
          act(
              "stopped is switched",
              () -> withOutage(state).with(Option.STOPPED, !state.has(Option.STOPPED))));
      choices.add(act("restore", () -> requestRestore(state)));
    }
    choices.add(act("the request is withdrawn", () -> state.withRequest(Optional.empty())));
    state.lineage().knownMarkers().stream()
        .forEach(marker ->
            choices.add(act("Git applies the old request", () -> applyAgain(state, marker))));

    return choices;
  }

  /** A request that the operator has not seen withdrawn is still valid, and stops the members. */
  static SimState applyAgain(SimState state, String marker) {
    boolean isPending = state.lineage().findRequest(marker).orElseThrow().state().isPending();
    return (isPending ? withOutage(state) : state).withRequest(Optional.of(parse(marker)));
  }

  private static SimState withOutage(SimState state) {
    return state.withLineage(state.lineage().withOutageWanted(true));
  }

  private static SimState mark(SimState state, MemberBitSet members, Set<Mark> marks) {
    return state.change(members, m -> m.withPod(m.pod().map(pod -> pod.withMarks(marks))));
  }

  static SimState requestRecovery(SimState state, int ordinal) {
    return state.member(ordinal).disk().hasServed() ? request(state, "zk-" + ordinal) : state;
  }

  static SimState requestRestore(SimState state) {
    return request(state, NewHistoryRequest.restoreMarker("nightly"));
  }

  private static SimState request(SimState state, String subject) {
    int number = state.lineage().requests().requests().size();
    return withOutage(state).withRequest(Optional.of(parse(subject + " " + number)));
  }

  static NewHistoryRequest parse(String marker) {
    return marker.startsWith("zk-")
        ? new NewHistoryRequest(
            ServerIdMapping.DEFAULT.idOf(Role.VOTER, marker.charAt(3) - '0'),
            marker,
            Optional.empty())
        : new NewHistoryRequest(
            ServerIdMapping.DEFAULT.idOf(Role.VOTER, 0),
            marker,
            RestoreTrials.DESIRED.requests().newHistory().orElseThrow().backup());
  }

  /** Returns what the plan's message tells the user to do; empty if it has no advice. */
  static Optional<Transition> followAdvice(SimState state, Plan plan) {
    var message = plan.stage().message();
    if (plan.stage().reason() == Reason.CLIENTS_WITH_LOGIN) {
      return Optional.of(
          act(
              "advice: SASL again",
              () ->
                  state.withTemplate(
                      SimTemplate.withSasl(state.spec().template(), AuthStage.Sasl.ACCEPTED))));
    }
    if (message.contains("from its pod")) {
      return Optional.of(
          act("advice: keep the member", () -> mark(state, state.ready(), Set.of())));
    }
    var chosen =
        state
            .spec()
            .request()
            .map(request -> request.member().ordinal())
            .filter(i -> state.member(i).disk().hasServed());
    if (message.contains("delete the pods of the other voters") && chosen.isPresent()) {
      return Optional.of(
          Transitions.dataLoss(
              state, state.membersWhere(m -> m.disk().hasDatabase()).without(chosen.get())));
    }
    if (message.contains("the earlier recovery has already started")) {
      return Optional.of(
          act(
              "advice: request the earlier recovery",
              () -> state.withRequest(Optional.of(parse(state.recordedHistory())))));
    }
    if (message.contains("--yes")) {
      return Optional.of(
          new Transition(
              "advice: restart the containers", Actor.ADVERSARY, () -> restartContainers(state)));
    }
    return Optional.of(act("advice: kubectl zk recover", () -> recover(state)))
        .filter(_ -> message.contains("kubectl zk recover"));
  }

  private static SimState restartContainers(SimState state) {
    var history = state.membership().orElseThrow().history();
    return state.change(
        state.membersWhere(m -> !m.disk().lineage().equals(history)), m -> m.withMode(Mode.DOWN));
  }

  /** Like the command, chooses the member with the newest data, or says what to do without one. */
  private static SimState recover(SimState state) {
    return state
        .membersWhere(m -> m.disk().hasServed())
        .ordinals()
        .boxed()
        .max(Comparator.comparingLong(i -> state.member(i).disk().electionRank()))
        .map(newest -> requestRecovery(state, newest))
        .orElseGet(() -> state.has(Option.EPHEMERAL) ? deletePods(state) : requestRestore(state));
  }

  private static SimState deletePods(SimState state) {
    var deleted = Transitions.dataLoss(state, state.membersWhere(m -> m.pod().isPresent()));
    return deleted.next().get().withObserver(state.observer().withoutPod());
  }
}

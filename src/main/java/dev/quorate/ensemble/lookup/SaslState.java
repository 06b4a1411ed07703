package dev.quorate.ensemble.lookup;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The SASL state of an ensemble, for the controller of the ZookeeperUsers.
 *
 * @param isAccepted whether every member has SASL, so that clients may be given a login
 * @param loginOwners the ZookeeperUser of each login in the members' Secret, by login
 * @param servingMembers the client address of each serving member, by pod name
 * @param pods the names of all pods with SASL, serving or not
 */
public record SaslState(
    boolean isAccepted,
    SortedMap<String, String> loginOwners,
    SortedMap<String, String> servingMembers,
    List<String> pods) {
  public static final SaslState OFF =
      new SaslState(false, Collections.emptySortedMap(), Collections.emptySortedMap(), List.of());

  static SaslState of(Ensemble ensemble, ObservedState state) {
    var serving = new TreeMap<String, String>();
    state.members().values().stream()
        .filter(member -> member.serving().isPresent())
        .filter(member -> !rejectsSessions(state, member))
        .flatMap(member -> member.pod().stream())
        .filter(pod -> pod.settings().auth().servesSasl() && !pod.terminating())
        .forEach(pod -> pod.clientAddress().ifPresent(address -> serving.put(pod.name(), address)));
    var mechanism = ensemble.auth().sasl().map(AuthSettings.Sasl::mechanism);
    boolean isAccepted =
        !state.authStages().isEmpty()
            && state.authStages().stream()
                .allMatch(stage -> mechanism.equals(Optional.of(stage.mechanism())));
    var pods =
        state
            .pods()
            .filter(pod -> pod.settings().auth().servesSasl())
            .map(PodFacts::name)
            .sorted()
            .toList();
    return new SaslState(isAccepted, state.auth().loginOwners(), serving, pods);
  }

  boolean hasSameLoginsAs(SaslState other) {
    return isAccepted == other.isAccepted && loginOwners.equals(other.loginOwners);
  }

  private static boolean rejectsSessions(ObservedState state, ObservedMember member) {
    return state.memberRecords().quarantine().mayRejectSessions(member.id())
        && member.pod().filter(PodFacts::ready).isEmpty();
  }
}

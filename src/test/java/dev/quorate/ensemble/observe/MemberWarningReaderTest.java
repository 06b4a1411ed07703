package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.EventListBuilder;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which event is chosen to explain a pod that is missing or does not start. */
@EnableKubernetesMockClient(https = false)
class MemberWarningReaderTest {
  private static final MemberId SECOND = new MemberId(2);
  private static final ResourceNames NAMES = new ResourceNames("default", "zk", "cluster.local");
  private static final Set<String> PREVIOUSLY_MISSING = Set.of("zk-1");
  private static final String STATEFUL_SET_UID = "uid-of-set";
  private static final String REJECTION_MESSAGE =
      "create Pod zk-1 in StatefulSet zk failed error: pods \"zk-1\" is forbidden: exceeded quota";

  private final Map<String, List<Event>> events = new HashMap<>();
  private static KubernetesMockServer server;
  private static KubernetesClient client;

  private int initialRequestCount;

  @BeforeEach
  void resetServer() {
    server.reset();
    initialRequestCount = server.getRequestCount();
  }

  private static String eventsPath(String uid) {
    return "/api/v1/namespaces/default/events?fieldSelector=involvedObject.uid%3D" + uid;
  }

  /** Adds an event to all following responses. */
  private void addEvent(String uid, Event event) {
    events.computeIfAbsent(uid, _ -> new ArrayList<>()).add(event);
    server.reset();
    events.forEach((objectUid, known) ->
        server
            .expect()
            .get()
            .withPath(eventsPath(objectUid))
            .andReturn(200, new EventListBuilder().withItems(known).build())
            .always());
  }

  private void addEvent(String uid, String type, String reason, String message, String time) {
    addEvent(
        uid,
        Yaml.parse(
            Event.class,
            "{type: '%s', reason: '%s', message: '%s', lastTimestamp: '%s'}",
            type,
            reason,
            message,
            time));
  }

  private void addRejectionEvent(String time) {
    addEvent(STATEFUL_SET_UID, "Warning", "FailedCreate", REJECTION_MESSAGE, time);
  }

  private Probed<Optional<WarningEvent>> readForMissingPod(Set<String> previouslyMissing) {
    var identity = new StatefulSetFacts.ObjectVersion(STATEFUL_SET_UID, "1", false);
    var sets = Map.of(Role.VOTER, new StatefulSetFacts(identity, 3, List.of(), List.of()));
    return new MemberWarningReader(NAMES, previouslyMissing, client, ObservedStates.NOW)
        .read(SECOND, Optional.empty(), sets);
  }

  /**
   * Reads the warning for a pod that was created this long ago and is still in ContainerCreating.
   */
  private Probed<Optional<WarningEvent>> readForPodCreatedAgo(long secondsAgo) {
    var states =
        ObservedStates.healthy(3).creating(2).podCreatedAt(2, secondsBeforeNow(secondsAgo));
    Optional<PodFacts> pod = states.build().member(SECOND).pod();
    return new MemberWarningReader(NAMES, Set.of(), client, ObservedStates.NOW)
        .read(SECOND, pod, Map.of());
  }

  private static Instant secondsBeforeNow(long seconds) {
    return ObservedStates.NOW.minusSeconds(seconds);
  }

  private static Probed<Optional<WarningEvent>> noWarning() {
    return Probed.known(Optional.empty());
  }

  private static Probed<Optional<WarningEvent>> warning(String reason, String message) {
    return Probed.known(Optional.of(new WarningEvent(reason, message)));
  }

  private int requestCount() {
    return server.getRequestCount() - initialRequestCount;
  }

  @Test
  void statefulSetEventExplainsAMissingPod() {
    addRejectionEvent("2026-07-01T12:00:00Z");
    addEvent(
        STATEFUL_SET_UID,
        "Warning",
        "FailedCreate",
        REJECTION_MESSAGE.replace("zk-1", "zk-2"),
        "2026-07-01T12:00:05Z");
    assertThat(readForMissingPod(PREVIOUSLY_MISSING))
        .isEqualTo(warning("FailedCreate", "pods \"zk-1\" is forbidden: exceeded quota"));
  }

  /** The events for the PVC and for the pod occur in the same second, in either order. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "create Claim data-zk-1 Pod zk-1 in StatefulSet zk failed error: exceeded quota: few",
        "create Pod zk-1 in StatefulSet zk failed error: failed to create PVC data-zk-1: exceeded quota: few"
      })
  void bothEventsForARejectedPvcYieldTheSameMessage(String message) {
    addEvent(STATEFUL_SET_UID, "Warning", "FailedCreate", message, "2026-07-01T12:00:00Z");
    assertThat(readForMissingPod(Set.of("zk-1")))
        .isEqualTo(warning("FailedCreate", "exceeded quota: few"));
  }

  @Test
  void eventsAreListedOnlyForAPodThatWasAlreadyMissing() {
    addRejectionEvent("2026-07-01T12:00:00Z");
    assertThat(readForMissingPod(Set.of("zk-0"))).isEqualTo(noWarning());
    assertThat(requestCount()).isZero();
  }

  @Test
  void successfulCreationClearsTheWarning() {
    addRejectionEvent("2026-07-01T12:00:00Z");
    addEvent(
        STATEFUL_SET_UID,
        "Normal",
        "SuccessfulCreate",
        "create Pod zk-1 in StatefulSet zk successful",
        "2026-07-01T12:00:00Z");
    assertThat(readForMissingPod(PREVIOUSLY_MISSING)).isEqualTo(noWarning());
    addRejectionEvent("2026-07-01T12:00:01Z");
    assertThat(readForMissingPod(PREVIOUSLY_MISSING).ifKnown()).isNotEqualTo(noWarning().ifKnown());
  }

  @Test
  void kubeletEventExplainsAFailedMount() {
    String uid = "uid-of-zk-1";
    addEvent(uid, "Warning", "FailedMount", "MountVolume failed", "2026-07-01T12:00:00Z");
    assertThat(readForPodCreatedAgo(11)).isEqualTo(warning("FailedMount", "MountVolume failed"));
    addEvent(uid, "Normal", "Pulling", "Pulling image", "2026-07-01T12:00:01Z");
    assertThat(readForPodCreatedAgo(11)).isEqualTo(noWarning());
  }

  @Test
  void eventsAreNotListedForANewPod() {
    assertThat(readForPodCreatedAgo(9)).isEqualTo(noWarning());
    assertThat(requestCount()).isZero();
  }

  @Test
  void eventTimeIsUsedIfLastTimestampIsMissing() {
    addRejectionEvent("2026-07-01T12:00:00Z");
    addEvent(
        STATEFUL_SET_UID,
        new EventBuilder()
            .withType("Normal")
            .withReason("SuccessfulCreate")
            .withMessage("create Pod zk-1 in StatefulSet zk successful")
            .withEventTime(new MicroTime("2099-07-01T12:00:00.000001Z"))
            .build());
    assertThat(readForMissingPod(PREVIOUSLY_MISSING)).isEqualTo(noWarning());
  }

  @Test
  void missingPermissionToListEventsIsReported() {
    server.expect().get().withPath(eventsPath(STATEFUL_SET_UID)).andReturn(403, "{}").once();
    assertThat(readForMissingPod(PREVIOUSLY_MISSING))
        .isEqualTo(
            Probed.unknown(
                "the cause is unknown because the operator has no RBAC permission to list events"));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 61})
  void deletionOfAReplacedPvcIsReportedOnlyIfItLasts(int seconds) {
    var cause = "pvc data-zk-1 is being deleted";
    addEvent(
        STATEFUL_SET_UID,
        Yaml.parse(
            Event.class,
            "{type: Warning, reason: FailedCreate, message: '%s', firstTimestamp: '%s'}",
            "create Pod zk-1 in StatefulSet zk failed error: " + cause,
            secondsBeforeNow(seconds)));
    assertThat(readForMissingPod(PREVIOUSLY_MISSING))
        .isEqualTo(seconds < 60 ? noWarning() : warning("FailedCreate", cause));
  }
}

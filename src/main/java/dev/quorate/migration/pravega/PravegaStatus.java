package dev.quorate.migration.pravega;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the next status of a pravega resource. It uses only fields that pravega's CRD declares,
 * and keeps those that it does not set.
 */
final class PravegaStatus {
  static final String READY = "Ready";
  static final String FIELDS_IGNORED = "FieldsIgnored";
  static final String OPERATOR_STOPPED = "PravegaOperatorStopped";
  static final String PODS_READY = "PodsReady";

  /** Pravega's operator always writes an empty reason into {@link #PODS_READY}. */
  static final String MARKER = "ReportedByQuorate";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CONDITIONS = "conditions";

  private final JsonNode previous;
  private final ObjectNode status;
  private final Map<String, Condition> conditions = new LinkedHashMap<>();
  private final List<ClusterEvent> events = new ArrayList<>();
  private final Instant now;

  /** A condition in pravega's format. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Condition(
      String type,
      String status,
      String reason,
      String message,
      String lastUpdateTime,
      String lastTransitionTime) {
    boolean isTrue() {
      return "True".equals(status);
    }
  }

  PravegaStatus(JsonNode previous, Instant now) {
    this.previous = previous instanceof ObjectNode ? previous : JSON.createObjectNode();
    this.status = this.previous.deepCopy();
    this.now = now.truncatedTo(ChronoUnit.SECONDS);
    for (var node : status.path(CONDITIONS)) {
      var condition = JSON.convertValue(node, Condition.class);
      conditions.put(condition.type(), condition);
    }
  }

  Optional<Condition> find(String type) {
    return Optional.ofNullable(conditions.get(type));
  }

  boolean isTrue(String type) {
    return find(type).filter(Condition::isTrue).isPresent();
  }

  /** Returns whether a condition has not been updated for this long. */
  boolean isOlderThan(Condition condition, Duration age) {
    return Timestamps.parse(condition.lastUpdateTime())
        .filter(time -> now.isBefore(time.plus(age)))
        .isEmpty();
  }

  /** Sets a condition, and returns whether that changed it. */
  boolean set(String type, boolean isTrue, String reason, String message) {
    boolean isUnchanged =
        findWithStatus(type, isTrue)
            .filter(old -> reason.equals(old.reason()))
            .filter(old -> message.equals(Objects.toString(old.message(), "")))
            .isPresent();
    if (!isUnchanged) {
      put(type, isTrue, reason, message);
    }
    return !isUnchanged;
  }

  /**
   * Puts the marker into {@link #PODS_READY}, with the current time even if it is already there.
   */
  void placeMarker() {
    put(PODS_READY, isTrue(PODS_READY), MARKER, "");
  }

  private void put(String type, boolean isTrue, String reason, String message) {
    var old = findWithStatus(type, isTrue);
    String transitionTime = old.isPresent() ? old.get().lastTransitionTime() : now.toString();
    conditions.put(
        type,
        new Condition(type, statusText(isTrue), reason, message, now.toString(), transitionTime));
  }

  private Optional<Condition> findWithStatus(String type, boolean isTrue) {
    return find(type).filter(condition -> statusText(isTrue).equals(condition.status()));
  }

  private static String statusText(boolean isTrue) {
    return isTrue ? "True" : "False";
  }

  /** Reports why the resource is not served as it is written. */
  void block(ConditionValue cause) {
    if (set(READY, false, cause.reason().text(), cause.message())) {
      events.add(ClusterEvent.of(cause.reason(), cause.message()));
    }
  }

  void reportIgnored(List<String> notes) {
    String message =
        "these settings have no effect, or a different one: %s. To set a field of the Quorate ZookeeperCluster that this resource owns, use the annotation %s on this resource"
            .formatted(String.join(". ", notes), Labels.SPEC);
    if (notes.isEmpty()) {
      conditions.remove(FIELDS_IGNORED);
    } else if (set(FIELDS_IGNORED, true, Reason.FIELDS_IGNORED.text(), message)) {
      events.add(ClusterEvent.of(Reason.FIELDS_IGNORED, message));
    }
  }

  /** Copies the Ready condition, unless it describes an earlier spec. */
  void copyReady(ZookeeperCluster owned) {
    var ready = findCurrentReady(owned).orElse(null);
    if (ready == null) {
      String message = "the operator has not reconciled the current spec yet";
      set(READY, false, Reason.WAITING_FOR_CLUSTER.text(), message);
    } else {
      String message = Objects.toString(ready.message(), "") + restartHint(owned, ready.reason());
      set(READY, Conditions.isTrue(ready), ready.reason(), message);
    }
  }

  /** The field has already been reset, so the request exists only on the owned resource. */
  private static String restartHint(ZookeeperCluster owned, String reason) {
    var metadata = owned.getMetadata();
    return Reason.RESTART_WOULD_LOSE_DATA.text().equals(reason)
            && metadata.getAnnotations().containsKey(Labels.RESTART_AT)
        ? "; to cancel a restart that triggerRollingRestart requested, run "
            + ShellLine.format(
                "kubectl annotate zkc %s -n %s %s-",
                metadata.getName(), metadata.getNamespace(), Labels.RESTART_AT)
        : "";
  }

  static Optional<dev.quorate.api.Condition> findCurrentReady(ZookeeperCluster owned) {
    return Optional.ofNullable(owned.getStatus())
        .filter(status -> owned.getMetadata().getGeneration().equals(status.observedGeneration()))
        .flatMap(status -> Conditions.find(status.conditions(), READY));
  }

  /** The hook of pravega's chart fails unless the current version is the requested image tag. */
  void copyMembers(ZookeeperCluster owned, Optional<String> imageTag) {
    var reported = owned.getStatus();
    if (reported == null || reported.members() == null || reported.members().isEmpty()) {
      return;
    }
    var names =
        reported.members().stream()
            .filter(member ->
                member.name().matches(Pattern.quote(owned.getMetadata().getName()) + "-\\d+"))
            .collect(
                Collectors.partitioningBy(
                    member -> Boolean.TRUE.equals(member.ready()),
                    Collectors.mapping(MemberStatus::name, Collectors.toList())));
    var ready = names.get(true);
    status.set("members", JSON.valueToTree(Map.of("ready", ready, "unready", names.get(false))));
    status.put("replicas", ready.size() + names.get(false).size());
    status.put("readyReplicas", ready.size());
    Optional.ofNullable(reported.endpoint())
        .ifPresent(endpoint -> status.put("internalClientEndpoint", endpoint));
    Optional.ofNullable(reported.version())
        .map(imageTag::orElse)
        .ifPresent(version -> status.put("currentVersion", version));
    set(PODS_READY, Objects.equals(ready.size(), owned.getSpec().replicas()), MARKER, "");
  }

  /**
   * Removes what would mislead pravega's operator: it takes a different {@code currentVersion} for
   * an upgrade.
   */
  void withdraw() {
    if (conditions.remove(OPERATOR_STOPPED) != null) {
      conditions.keySet().removeAll(List.of(READY, FIELDS_IGNORED));
      find(PODS_READY).ifPresent(pods -> set(PODS_READY, pods.isTrue(), "", ""));
      status.put("currentVersion", "");
    }
  }

  /** Returns the events that describe the changes. */
  List<ClusterEvent> events() {
    return List.copyOf(events);
  }

  /** Returns the new status; empty if nothing has changed. */
  Optional<JsonNode> findUpdate() {
    if (!conditions.isEmpty()) {
      status.set(CONDITIONS, JSON.valueToTree(conditions.values()));
    }
    return Optional.<JsonNode>of(status).filter(next -> !next.equals(previous));
  }
}

package dev.quorate.cli.bundle;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.text.Lines;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventSeries;
import io.fabric8.kubernetes.api.model.MicroTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Formats the Kubernetes events of a ZookeeperCluster and its objects for the support bundle,
 * oldest first.
 */
public final class EventListing {
  private EventListing() {}

  public static String format(ApiConnection apiConnection, ZookeeperCluster cluster) {
    var name = cluster.getMetadata().getName();
    // Uses the core API. The events.k8s.io API has the same events, but the built-in view role may
    // not read them there.
    List<Event> events = apiConnection.resources(Event.class).list().getItems();
    var lines =
        events.stream()
            .filter(e -> isAbout(e.getInvolvedObject().getName(), name))
            .sorted(Comparator.comparing(EventListing::lastSeen))
            .map(EventListing::formatEvent)
            .toList();
    return lines.isEmpty() ? "none\n" : Lines.join(lines);
  }

  /**
   * Matches by name, because the object may have been deleted. A prefix is not enough, because
   * another cluster's name may start with this one.
   */
  private static boolean isAbout(String object, String cluster) {
    return object != null
        && object.matches(
            "(data-|datalog-)?%1$s(-observer)?(-\\d+)?|%1$s-(observer-client|members|client|membership|connection|superuser|config-\\w+)"
                .formatted(cluster));
  }

  /** Returns the time of an event; for an event series, the time of the last occurrence. */
  private static String lastSeen(Event event) {
    return Optional.ofNullable(event.getSeries())
        .map(EventSeries::getLastObservedTime)
        .or(() -> Optional.ofNullable(event.getEventTime()))
        .map(MicroTime::getTime)
        .or(() -> Optional.ofNullable(event.getLastTimestamp()))
        .or(() -> Optional.ofNullable(event.getMetadata().getCreationTimestamp()))
        .orElse("");
  }

  private static String formatEvent(Event event) {
    return "%s %s %s %s/%s: %s"
        .formatted(
            lastSeen(event),
            event.getType(),
            event.getReason(),
            event.getInvolvedObject().getKind(),
            event.getInvolvedObject().getName(),
            Objects.toString(event.getMessage(), ""));
  }
}

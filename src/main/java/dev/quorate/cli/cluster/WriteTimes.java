package dev.quorate.cli.cluster;

import dev.quorate.model.Timestamps;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads when an object was last written. The times come from the API server's clock, so compare
 * them only with each other.
 */
public final class WriteTimes {
  private WriteTimes() {}

  /** Returns the time of the last write, ignoring writes to subresources. */
  public static Optional<Instant> lastWrite(ObjectMeta metadata) {
    return latest(metadata, "").or(() -> Timestamps.parse(metadata.getCreationTimestamp()));
  }

  /** Returns the time of the last write to the status. */
  public static Optional<Instant> lastStatusWrite(ObjectMeta metadata) {
    return latest(metadata, "status");
  }

  private static Optional<Instant> latest(ObjectMeta metadata, String subresource) {
    return Optional.ofNullable(metadata.getManagedFields()).orElse(List.of()).stream()
        .filter(entry -> subresource.equals(Objects.toString(entry.getSubresource(), "")))
        .flatMap(entry -> Timestamps.parse(entry.getTime()).stream())
        .max(Instant::compareTo);
  }
}

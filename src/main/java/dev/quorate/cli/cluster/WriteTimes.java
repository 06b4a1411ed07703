package dev.quorate.cli.cluster;

import dev.quorate.model.Timestamps;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads when an object was last written. The times come from the API server's clock, so compare
 * them only with each other.
 */
public final class WriteTimes {
  private WriteTimes() {}

  /** Returns the time of the last write, ignoring writes to subresources. */
  public static Optional<Instant> lastWrite(ObjectMeta metadata) {
    var fields = Optional.ofNullable(metadata.getManagedFields()).orElse(List.of());
    return fields.stream()
        .filter(f -> f.getSubresource() == null || f.getSubresource().isEmpty())
        .flatMap(entry -> Timestamps.parse(entry.getTime()).stream())
        .max(Instant::compareTo)
        .or(() -> Timestamps.parse(metadata.getCreationTimestamp()));
  }
}

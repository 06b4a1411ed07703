package dev.quorate.runtime.resource;

import dev.quorate.model.job.JobImage;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Provides the container image for backup pods. The image can be unknown, for example if the
 * operator cannot read its own pod.
 */
@FunctionalInterface
public interface BackupImageProvider extends Supplier<JobImage> {
  /** Why the image could not be read, if a later attempt may succeed. */
  default Optional<String> readFailure() {
    return Optional.empty();
  }
}

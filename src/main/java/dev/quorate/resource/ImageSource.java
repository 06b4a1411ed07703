package dev.quorate.resource;

import dev.quorate.model.JobImage;
import java.util.Optional;
import java.util.function.Supplier;

/** Provides the image of backup pods, which may be unknown. */
@FunctionalInterface
public interface ImageSource extends Supplier<JobImage> {
  /** Why the image could not be read, if a later attempt may succeed. */
  default Optional<String> readFailure() {
    return Optional.empty();
  }
}

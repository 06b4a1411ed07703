package dev.quorate.model.kubernetes;

import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.EnsembleOrigin;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings with which the voters write their volumes. A member that starts with different ones
 * cannot read all of its data, so the annotation {@link Labels#LAYOUT} records them on the PVCs.
 *
 * @param adopted whether the members have the host names of an adopted ensemble
 * @param subPath the directory of the data on its volume; empty for the root
 */
public record DataLayout(int firstServerId, boolean hasLogVolume, boolean adopted, String subPath) {
  /** Ignores further settings, which a later release may append. */
  private static final Pattern ANNOTATION =
      Pattern.compile(
          "firstServerId=(\\d{1,2}),log=(true|false),adopt=(true|false),subPath=([^,]*)(,.*)?");

  /** Returns the layout that the spec asks for. */
  public static DataLayout of(Ensemble ensemble) {
    return of(ensemble.names().origin(), ensemble.storage().hasLogVolume());
  }

  /** Returns the layout of an ensemble with this origin. */
  public static DataLayout of(EnsembleOrigin origin, boolean hasLogVolume) {
    return new DataLayout(
        origin.numbering().firstVoter(),
        hasLogVolume,
        origin.adoption().isPresent(),
        origin.adoption().flatMap(Adoption::subPath).orElse(""));
  }

  /** Returns empty for a value that the operator did not write. */
  public static Optional<DataLayout> parse(String annotation) {
    var match = ANNOTATION.matcher(annotation);
    return match.matches()
        ? Optional.of(
            new DataLayout(
                Integer.parseInt(match.group(1)),
                Boolean.parseBoolean(match.group(2)),
                Boolean.parseBoolean(match.group(3)),
                match.group(4)))
        : Optional.empty();
  }

  /** Returns the value of the annotation. */
  public String toAnnotationValue() {
    return "firstServerId=%s,log=%s,adopt=%s,subPath=%s"
        .formatted(firstServerId, hasLogVolume, adopted, subPath);
  }
}

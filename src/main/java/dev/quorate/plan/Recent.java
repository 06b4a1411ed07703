package dev.quorate.plan;

import dev.quorate.facts.ComparedData;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What only somebody knows who has looked for a while. An operator that has just begun may know
 * none of it, so nothing that disturbs a member follows from it.
 *
 * @param filling claims that will be full soon, each with the bytes that it had when that was found
 * @param election when the last one was that the operator has not caused
 * @param compared what comparisons have shown about the members' data
 */
public record Recent(Map<String, Long> filling, Optional<Instant> election, ComparedData compared) {
  public static final Recent NOTHING = new Recent(Map.of(), Optional.empty());

  /** When the members' data has not been compared. */
  public Recent(Map<String, Long> filling, Optional<Instant> election) {
    this(filling, election, ComparedData.NOTHING);
  }
}

package dev.quorate.facts;

import dev.quorate.model.MemberId;
import java.util.Set;

/**
 * What comparisons with the majority have shown about the members' data. A member that is in
 * neither set has not been compared since it last counted a digest mismatch.
 *
 * @param cleared members whose digest mismatches, if they have any, are harmless
 * @param diverged members whose data differs from that of the majority
 */
public record ComparedData(Set<MemberId> cleared, Set<MemberId> diverged) {
  /** No member has been compared. */
  public static final ComparedData NOTHING = new ComparedData(Set.of(), Set.of());

  public ComparedData {
    cleared = Set.copyOf(cleared);
    diverged = Set.copyOf(diverged);
  }
}

package dev.quorate.model;

import java.util.Optional;

/**
 * The revision (the hash of the configuration and pod template) that the voters and the observers
 * should run.
 *
 * @param observers empty if no observers exist or are desired
 * @param requiresSyncGuard whether a voter without the sync guard is outdated despite its revision
 */
public record Revisions(String voters, Optional<String> observers, boolean requiresSyncGuard) {

  /**
   * Returns the revision for the member's role, or empty for an observer if there should be none.
   */
  public Optional<String> forMember(MemberId id) {
    return id.role() == Role.OBSERVER ? observers : Optional.of(voters);
  }
}

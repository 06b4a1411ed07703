package dev.quorate.model.quorum;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The revision (the hash of the configuration and pod template) that the voters and the observers
 * should run.
 *
 * @param observers empty if no observers exist or are desired
 * @param requiresSyncGuard whether a voter without the sync guard is outdated despite its revision
 * @param rolesWithAccessRules the roles in which the same goes for a pod without the access rules
 * @param votersAtCurrentTlsStage what the only voter may keep running, while its next pod skips TLS
 *     stages
 * @param inputs the settings of these revisions and of earlier ones, by revision
 */
public record Revisions(
    String voters,
    Optional<String> observers,
    boolean requiresSyncGuard,
    Set<Role> rolesWithAccessRules,
    Optional<String> votersAtCurrentTlsStage,
    Map<String, RevisionInputs> inputs) {
  /** Creates revisions whose inputs are unknown. */
  public Revisions(String voters, Optional<String> observers, boolean requiresSyncGuard) {
    this(voters, observers, requiresSyncGuard, Set.of(), Optional.empty(), Map.of());
  }

  /**
   * Returns the revision for the member's role, or empty for an observer if there should be none.
   */
  public Optional<String> forMember(MemberId id) {
    return id.role() == Role.OBSERVER ? observers : Optional.of(voters);
  }

  /** Returns the revisions with which a member of this role needs no restart. */
  public Stream<String> acceptedFor(Role role) {
    return role == Role.OBSERVER
        ? observers.stream()
        : Stream.concat(Stream.of(voters), votersAtCurrentTlsStage.stream());
  }

  /**
   * Returns a copy that also has the recorded inputs of earlier revisions. Those that are no longer
   * in use are dropped only when there is something new to record, which saves a write.
   */
  public Revisions withRecorded(Map<String, RevisionInputs> recorded, Set<String> inUse) {
    var merged = new TreeMap<>(recorded);
    if (!recorded.entrySet().containsAll(inputs.entrySet())) {
      merged.keySet().retainAll(inUse);
      merged.putAll(inputs);
    }
    return new Revisions(
        voters,
        observers,
        requiresSyncGuard,
        rolesWithAccessRules,
        votersAtCurrentTlsStage,
        merged);
  }
}

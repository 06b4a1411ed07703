package dev.quorate.ensemble.state;

import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of the CAs that sign the member certificates of an ensemble.
 *
 * @param signingCa name of the CA that signs new certificates
 * @param trustedCas names of all CAs that members should accept as issuers of member certificates
 * @param step progress of the CA rotation
 * @param stepPublishedAt when applications got the current step; empty if that is not recorded yet
 * @param createdAt when the ensemble got its first CA
 * @param renewalTime when the next CA rotation is due
 */
public record CaFacts(
    String signingCa,
    SortedSet<String> trustedCas,
    RotationStep step,
    Optional<Instant> stepPublishedAt,
    Instant createdAt,
    Instant renewalTime) {

  public CaFacts {
    trustedCas = Collections.unmodifiableSortedSet(new TreeSet<>(trustedCas));
  }

  /** The progress of a CA rotation. */
  public enum RotationStep {
    /** No rotation is in progress. There is one CA. */
    SETTLED,
    /** The new CA is trusted but does not sign yet. */
    INTRODUCED,
    /** The new CA signs, and the previous CA is still trusted. */
    REPLACED,
    /** The previous CA is removed, but members may still trust it. */
    REMOVED
  }
}

package dev.quorate.ensemble.state;

import dev.quorate.model.spec.Ensemble;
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
 * @param createdAt when clients first got a CA or, while they have none, when the first was created
 * @param isForMembersOnly whether no client has got a CA yet
 * @param renewalTime when the next CA rotation is due
 * @param expiresAt when the CA that signs expires
 */
public record CaFacts(
    String signingCa,
    SortedSet<String> trustedCas,
    RotationStep step,
    Optional<Instant> stepPublishedAt,
    Instant createdAt,
    boolean isForMembersOnly,
    Instant renewalTime,
    Instant expiresAt) {

  public CaFacts {
    trustedCas = Collections.unmodifiableSortedSet(new TreeSet<>(trustedCas));
  }

  /** The member certificate lasts as long as its CA, unless clients see it too. */
  public boolean hasIntendedLifetime(CertificateFacts member, Ensemble ensemble) {
    return member.expiresAt().equals(expiresAt) == ensemble.tls().isEmpty();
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

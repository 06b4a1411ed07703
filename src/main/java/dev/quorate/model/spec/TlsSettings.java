package dev.quorate.model.spec;

import dev.quorate.api.TlsMetrics;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The validated form of {@code spec.tls}, which decides what clients use.
 *
 * @param required whether plaintext sessions are rejected
 * @param externalNames the host names that clients outside the Kubernetes cluster use for the
 *     members
 * @param certificate the source of the certificate presented to clients; empty if the operator
 *     issues it
 * @param forceRejectPlaintext whether to reject plaintext even while clients still use it
 * @param metrics how the members serve metrics
 */
public record TlsSettings(
    boolean required,
    SortedSet<String> externalNames,
    Optional<CertificateSource> certificate,
    boolean forceRejectPlaintext,
    TlsMetrics metrics) {

  public TlsSettings {
    externalNames = Collections.unmodifiableSortedSet(new TreeSet<>(externalNames));
  }

  /** Returns a copy that does not wait for plaintext clients to disconnect. */
  TlsSettings withoutDelays() {
    return new TlsSettings(required, externalNames, certificate, true, metrics);
  }
}

package dev.quorate.ensemble.certificate;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The CAs that are published to applications in addition to the member CA, each with the time of
 * its publication. The times matter because an application that reads the bundle at startup trusts
 * only the CAs that were published by then.
 *
 * @param publishedAt the publication times by fingerprint; a CA without an entry was published from
 *     the start
 */
record ClientTrustBundle(List<X509Certificate> certificates, Map<String, Instant> publishedAt) {
  /** Separates a fingerprint from its time. */
  private static final String SEPARATOR = " ";

  ClientTrustBundle {
    certificates = List.copyOf(certificates);
    publishedAt = Map.copyOf(publishedAt);
  }

  /**
   * Reads the bundle; it is empty if the entries are invalid.
   *
   * @param memberSecret the data of the members' Secret
   */
  static ClientTrustBundle read(Map<String, String> memberSecret) {
    try {
      var publishedAt = new TreeMap<String, Instant>();
      for (var line :
          memberSecret.getOrDefault(ResourceKeys.SERVER_CA_PUBLISH_TIMES, "").lines().toList()) {
        var fields = line.split(SEPARATOR, 2);
        publishedAt.put(fields[0], Instant.parse(fields[fields.length - 1]));
      }
      return new ClientTrustBundle(
          Pem.findCertificates(memberSecret.getOrDefault(ResourceKeys.SERVER_CA, "")), publishedAt);
    } catch (DateTimeParseException _) {
      return new ClientTrustBundle(List.of(), Map.of());
    }
  }

  /** Returns the earliest publication time; empty if the bundle is empty. */
  Optional<Instant> earliestPublishedAt() throws GeneralSecurityException {
    var all = new TreeSet<Instant>();
    for (var each : certificates) {
      all.add(publicationTime(each));
    }
    return all.stream().findFirst();
  }

  private Instant publicationTime(X509Certificate ca) throws GeneralSecurityException {
    return publishedAt.getOrDefault(CertificateReader.fingerprint(ca), Instant.EPOCH);
  }

  /** Keeps the CAs that clients need for the chain, up to its root. */
  ClientTrustBundle neededFor(CertificateChain chain) {
    return new ClientTrustBundle(chain.issuersIn(certificates), publishedAt);
  }

  /**
   * Records that applications trust the CAs of this chain, so that a renewal after its expiry is no
   * change of the CA.
   */
  ClientTrustBundle withoutGracePeriodFor(CertificateChain chain) throws GeneralSecurityException {
    var times = new TreeMap<>(publishedAt);
    for (var ca : chain.issuersIn(certificates)) {
      times.remove(CertificateReader.fingerprint(ca));
    }
    return new ClientTrustBundle(certificates, times);
  }

  ClientTrustBundle filter(Predicate<X509Certificate> predicate) {
    return new ClientTrustBundle(certificates.stream().filter(predicate).toList(), publishedAt);
  }

  /**
   * Moves the matching CAs to the front. For a self-signed certificate, OpenSSL uses only the first
   * CA with each subject.
   *
   * @param needed matches the CAs of the certificate that clients currently see
   */
  ClientTrustBundle sortedFirst(Predicate<X509Certificate> needed) {
    return new ClientTrustBundle(
        certificates.stream().sorted(Comparator.comparing(ca -> !needed.test(ca))).toList(),
        publishedAt);
  }

  /**
   * Returns a copy with additional CAs.
   *
   * @param since the publication time of those that are new
   */
  ClientTrustBundle withAdded(List<X509Certificate> others, Instant since)
      throws GeneralSecurityException {
    var all = new ArrayList<>(certificates);
    var next = new TreeMap<>(publishedAt);
    for (var each : others) {
      if (!certificates.contains(each)) {
        all.add(each);
        next.put(CertificateReader.fingerprint(each), since);
      }
    }
    return new ClientTrustBundle(all, next);
  }

  String toPem() {
    return Pem.encode(certificates);
  }

  String formatPublicationTimes() throws GeneralSecurityException {
    var lines = new StringBuilder();
    for (var each : certificates) {
      var since = publicationTime(each);
      if (since.isAfter(Instant.EPOCH)) {
        lines.append(CertificateReader.fingerprint(each) + SEPARATOR + since + "\n");
      }
    }
    return lines.toString();
  }
}

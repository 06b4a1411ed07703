package dev.quorate.ensemble.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of making the DNS names of voter pods resolve to stable Service addresses instead of
 * pod IPs. The address of a voter's Service survives a pod restart, so a rolling restart then does
 * not have to wait for the DNS caches of clients.
 *
 * @param enabled whether the feature is enabled in the operator's configuration
 * @param confirmedByDns whether DNS has resolved a pod name to the address in the operator's
 *     EndpointSlice
 * @param activeSince since when DNS has had only the stable addresses to return; empty while it can
 *     still return pod IPs
 */
public record StableAddressFacts(
    boolean enabled, boolean confirmedByDns, Optional<Instant> activeSince) {
  /** How long a JVM caches an address, and so how long clients may use a pod's previous IP. */
  public static final Duration DNS_CACHE_TTL = Duration.ofSeconds(30);

  public static final StableAddressFacts DISABLED =
      new StableAddressFacts(false, false, Optional.empty());
  public static final StableAddressFacts UNCONFIRMED =
      new StableAddressFacts(true, false, Optional.empty());
  public static final StableAddressFacts CONFIRMED =
      new StableAddressFacts(true, true, Optional.empty());

  public static StableAddressFacts activeSince(Instant time) {
    return new StableAddressFacts(true, true, Optional.of(time));
  }
}

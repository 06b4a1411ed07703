package dev.quorate.ensemble.planner.restart;

import static dev.quorate.ensemble.state.StableAddressFacts.DNS_CACHE_TTL;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.PodDnsMode;
import java.time.Instant;
import java.util.Optional;

/**
 * Delays a restart until clients can reach at least one other member despite their DNS cache. A JVM
 * caches an address for 30 s. If all other pods are younger than that, a client may find no server
 * and lose its session. The operator cannot see which names clients use, and they may list only
 * voters or only observers.
 */
public final class DnsCacheGuard {
  private DnsCacheGuard() {}

  public static Optional<Blocker> findBlocker(PlanInput input, MemberId next) {
    var others =
        input.state().members().values().stream()
            .filter(member -> member.id().role() == next.role())
            .filter(member -> !member.id().equals(next) && input.isServing(member.id()))
            .toList();
    // If the number of sessions is unknown, assume that there are clients (invariant I2).
    boolean hasClients = ClientReconnectCheck.countSessions(input).orElse(1) > 0;
    return !hasClients
            || clientsHaveStableAddresses(input)
            || others.isEmpty()
            || others.stream().anyMatch(member -> isAddressOlderThanTtl(input, member))
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.CLIENTS_SETTLING,
                ("waiting until another member has been ready for %d s, because clients cache the"
                        + " old IP addresses of restarted members for that long (DNS cache)")
                    .formatted(DNS_CACHE_TTL.toSeconds())));
  }

  /**
   * Whether the names of all voters have resolved to stable addresses for longer than the cache
   * TTL.
   */
  private static boolean clientsHaveStableAddresses(PlanInput input) {
    return input.topology().podDnsMode() == PodDnsMode.STABLE_ADDRESS
        && input
            .state()
            .podNames()
            .activeSince()
            .filter(since -> !isWithinCacheTtl(since, input))
            .isPresent();
  }

  private static boolean isWithinCacheTtl(Instant time, PlanInput input) {
    return time.plus(DNS_CACHE_TTL).isAfter(input.state().now());
  }

  /** A member is ready only after its name resolves to its address. */
  private static boolean isAddressOlderThanTtl(PlanInput input, ObservedMember member) {
    return Optional.ofNullable(input.recent().firstReady().get(member.id()))
        .or(() -> member.pod().flatMap(DnsCacheGuard::servingSince))
        .filter(since -> isWithinCacheTtl(since, input))
        .isEmpty();
  }

  /** Another container can keep the pod unready while the server already serves. */
  private static Optional<Instant> servingSince(PodFacts pod) {
    return pod.readiness().readySince().or(pod.process()::runningSince);
  }
}

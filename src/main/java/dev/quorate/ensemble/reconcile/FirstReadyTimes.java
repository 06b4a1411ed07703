package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.MemberId;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers when each pod was first ready at its IP address. Kubernetes records only the latest
 * time, which a long election or a restart of the container resets, although clients still know the
 * address.
 */
final class FirstReadyTimes {
  private record PodAddress(String uid, Optional<String> ip) {}

  private final Map<ResourceID, Map<PodAddress, Instant>> times;

  FirstReadyTimes(PerClusterState memory) {
    this.times = memory.newMap();
  }

  /** Records the current pods, and returns the time for each member that has been ready. */
  Map<MemberId, Instant> update(ResourceID cluster, ObservedState state) {
    var previous = times.getOrDefault(cluster, Map.of());
    Map<PodAddress, Instant> current = new HashMap<>();
    Map<MemberId, Instant> byMember = new HashMap<>();
    for (var member : state.members().values()) {
      member
          .pod()
          .ifPresent(pod -> {
            var address = new PodAddress(pod.uid(), pod.ip());
            Optional.ofNullable(previous.get(address))
                .or(pod.readiness()::readySince)
                .ifPresent(time -> {
                  current.put(address, time);
                  byMember.put(member.id(), time);
                });
          });
    }
    times.put(cluster, current);
    return byMember;
  }
}

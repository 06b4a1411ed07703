package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.plan.AdmissionRemedies;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Warns about volumes that have a {@code maxSize} but cannot be expanded, long before they are
 * full. Only the API server knows the StorageClass, the quotas and the policies, so the next
 * automatic expansion is sent to it as a dry run.
 */
final class VolumeExpansionCheck {
  /** Short, so that a warning disappears soon after its cause has been removed. */
  private static final Duration REJECTION_TTL = Duration.ofMinutes(1);

  /** An accepted dry run is repeated, because other workloads may use up the remaining quota. */
  private static final Duration ACCEPTANCE_TTL = Duration.ofMinutes(30);

  private record DryRunResult(Instant checkedAt, long bytes, Optional<String> rejection) {
    boolean isValidFor(long nextSize, Instant now) {
      var validity = rejection.isEmpty() ? ACCEPTANCE_TTL : REJECTION_TTL;
      return bytes == nextSize && checkedAt.plus(validity).isAfter(now);
    }
  }

  /** The dry run results of each cluster, by PVC UID. */
  private final Map<ResourceID, Map<String, DryRunResult>> results;

  VolumeExpansionCheck(PerClusterState memory) {
    this.results = memory.newMap();
  }

  /** Returns at most one warning per spec field. */
  List<SpecWarning> warnings(Ensemble ensemble, ObservedState state, KubernetesClient client) {
    var resourceNames = ensemble.names();
    var id = new ResourceID(resourceNames.cluster(), resourceNames.namespace());
    var before = results.getOrDefault(id, Map.of());
    Map<String, DryRunResult> current = new HashMap<>();
    SortedMap<String, SpecWarning> warnings = new TreeMap<>();
    for (var volume : autoExpandingVolumes(ensemble, state)) {
      long nextSize = nextSize(ensemble, volume);
      if (nextSize <= size(volume)) {
        continue;
      }
      var result =
          Optional.ofNullable(before.get(volume.uid()))
              .filter(known -> known.isValidFor(nextSize, state.now()))
              .or(() ->
                  dryRunExpansion(
                      volume, nextSize, resourceNames.namespace(), state.now(), client));
      result.ifPresent(known -> current.put(volume.uid(), known));
      var field = maxSizeField(ensemble, volume);
      result
          .flatMap(DryRunResult::rejection)
          .ifPresent(
              rejection -> warnings.putIfAbsent(field, specWarning(field, volume, rejection)));
    }
    results.put(id, current);
    return List.copyOf(warnings.values());
  }

  private static List<VolumeFacts> autoExpandingVolumes(Ensemble ensemble, ObservedState state) {
    return Stream.of(Role.values())
        .flatMap(role -> state.statefulSet(role).stream())
        .flatMap(set -> set.volumes().stream())
        .filter(volume -> volume.capacity().isPresent())
        .filter(volume -> maxSize(ensemble, volume).isPresent())
        .toList();
  }

  /** Twice the current size, up to {@code maxSize}. */
  private static long nextSize(Ensemble ensemble, VolumeFacts volume) {
    var limit = new Quantity(maxSize(ensemble, volume).orElseThrow());
    return Math.min(2 * size(volume), limit.getNumericalAmount().longValue());
  }

  private static Optional<String> maxSize(Ensemble ensemble, VolumeFacts volume) {
    return ensemble.forRole(volume.member().role()).storage().maxSize(volume.template());
  }

  private static long size(VolumeFacts volume) {
    return volume
        .requested()
        .getNumericalAmount()
        .max(volume.capacity().orElseThrow().getNumericalAmount())
        .longValue();
  }

  /** Returns empty if the request fails for a reason other than a rejection. */
  private static Optional<DryRunResult> dryRunExpansion(
      VolumeFacts volume, long newSize, String namespace, Instant now, KubernetesClient client) {
    try {
      new ObjectWriter(client).dryRunExpansion(namespace, volume.pvcName(), newSize);
      return Optional.of(new DryRunResult(now, newSize, Optional.empty()));
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_FORBIDDEN || e.getCode() == ApiRejection.INVALID
          ? Optional.of(new DryRunResult(now, newSize, Optional.of(e.getStatus().getMessage())))
          : Optional.empty();
    }
  }

  private static String maxSizeField(Ensemble ensemble, VolumeFacts volume) {
    boolean hasObserverStorage =
        volume.member().role() == Role.OBSERVER && ensemble.observers().storage().isPresent();
    return "spec.%sstorage.%s.maxSize"
        .formatted(
            hasObserverStorage ? "observers." : "",
            volume.template().equals(MemberMount.DATALOG.volume()) ? "log" : "data");
  }

  private static SpecWarning specWarning(String field, VolumeFacts volume, String rejection) {
    String text =
        AdmissionRemedies.find(rejection)
            .map(remedy ->
                "the next automatic expansion would be rejected (%s); %s, or lower maxSize"
                    .formatted(rejection, remedy))
            .orElseGet(() ->
                ("the volumes cannot be expanded (%s); set allowVolumeExpansion: true on"
                        + " StorageClass %s if its driver supports volume expansion, or remove"
                        + " maxSize and choose a size that is large enough")
                    .formatted(rejection, volume.storageClass().orElse("of the PVCs")));
    return new SpecWarning(Reason.SPEC_WARNING, field, text);
  }
}

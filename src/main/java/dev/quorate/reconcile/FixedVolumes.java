package dev.quorate.reconcile;

import dev.quorate.execute.ObjectWriter;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.VolumeFacts;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Mount;
import dev.quorate.model.Reason;
import dev.quorate.model.Role;
import dev.quorate.plan.Remedies;
import dev.quorate.validation.subject.Warning;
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
 * Warns of volumes that have a {@code maxSize} but could not be expanded, long before they fill.
 * Only the API server knows the StorageClass, the quotas and the policies, so the next automatic
 * step is sent to it as a dry run.
 */
final class FixedVolumes {
  /** A warning disappears soon after its cause has been removed. */
  private static final Duration AFTER_REJECTION = Duration.ofMinutes(1);

  /** Other workloads may use up a quota that had room. */
  private static final Duration AFTER_ACCEPTANCE = Duration.ofMinutes(30);

  private static final int UNPROCESSABLE = 422;

  private record Verdict(Instant asked, long bytes, Optional<String> refusal) {
    boolean holds(long step, Instant now) {
      var validity = refusal.isEmpty() ? AFTER_ACCEPTANCE : AFTER_REJECTION;
      return bytes == step && asked.plus(validity).isAfter(now);
    }
  }

  /** By the uids of claims. */
  private final Map<ResourceID, Map<String, Verdict>> verdicts;

  FixedVolumes(ClusterMemory memory) {
    this.verdicts = memory.newMap();
  }

  /** One for each field. */
  List<Warning> warnings(Ensemble ensemble, ObservedState state, KubernetesClient client) {
    var names = ensemble.names();
    var id = new ResourceID(names.cluster(), names.namespace());
    var before = verdicts.getOrDefault(id, Map.of());
    Map<String, Verdict> now = new HashMap<>();
    SortedMap<String, Warning> warnings = new TreeMap<>();
    for (var volume : growing(ensemble, state)) {
      long step = nextStep(ensemble, volume);
      if (step <= size(volume)) {
        continue;
      }
      var verdict =
          Optional.ofNullable(before.get(volume.uid()))
              .filter(known -> known.holds(step, state.now()))
              .or(() -> ask(volume, step, names.namespace(), state.now(), client));
      verdict.ifPresent(known -> now.put(volume.uid(), known));
      var field = field(ensemble, volume);
      verdict
          .flatMap(Verdict::refusal)
          .ifPresent(why -> warnings.putIfAbsent(field, warning(field, volume, why)));
    }
    verdicts.put(id, now);
    return List.copyOf(warnings.values());
  }

  private static List<VolumeFacts> growing(Ensemble ensemble, ObservedState state) {
    return Stream.of(Role.values())
        .flatMap(role -> state.set(role).stream())
        .flatMap(set -> set.volumes().stream())
        .filter(volume -> volume.capacity().isPresent())
        .filter(volume ->
            ensemble.as(volume.member().role()).storage().maxSize(volume.template()).isPresent())
        .toList();
  }

  /** Twice the present size, up to {@code maxSize}. */
  private static long nextStep(Ensemble ensemble, VolumeFacts volume) {
    var most = ensemble.as(volume.member().role()).storage().maxSize(volume.template());
    return Math.min(
        2 * size(volume), new Quantity(most.orElseThrow()).getNumericalAmount().longValue());
  }

  private static long size(VolumeFacts volume) {
    return volume
        .requested()
        .getNumericalAmount()
        .max(volume.capacity().orElseThrow().getNumericalAmount())
        .longValue();
  }

  /** Empty when the API server gives no verdict. */
  private static Optional<Verdict> ask(
      VolumeFacts volume, long more, String namespace, Instant now, KubernetesClient client) {
    try {
      new ObjectWriter(client).tryGrowth(namespace, volume.claim(), more);
      return Optional.of(new Verdict(now, more, Optional.empty()));
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_FORBIDDEN || e.getCode() == UNPROCESSABLE
          ? Optional.of(new Verdict(now, more, Optional.of(e.getStatus().getMessage())))
          : Optional.empty();
    }
  }

  private static String field(Ensemble ensemble, VolumeFacts volume) {
    boolean isOwn =
        volume.member().role() == Role.OBSERVER && ensemble.observers().storage().isPresent();
    return "spec.%sstorage.%s.maxSize"
        .formatted(
            isOwn ? "observers." : "",
            volume.template().equals(Mount.DATALOG.volume()) ? "log" : "data");
  }

  private static Warning warning(String field, VolumeFacts volume, String why) {
    String text =
        Remedies.of(why)
            .map(remedy ->
                "the next automatic expansion would be rejected (%s); %s, or lower maxSize"
                    .formatted(why, remedy))
            .orElseGet(() ->
                "the volumes cannot grow (%s); set allowVolumeExpansion: true on StorageClass %s if its driver can, else remove maxSize and choose a size that lasts"
                    .formatted(why, volume.storageClass().orElse("of the claims")));
    return new Warning(Reason.SPEC_WARNING, field, text);
  }
}

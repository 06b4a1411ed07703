package dev.quorate.diagnosis.sample;

import dev.quorate.facts.ClaimFacts;
import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.PodFacts.ContainerState;
import dev.quorate.facts.PodFacts.Exit;
import dev.quorate.facts.ServerFacts.Serving;
import dev.quorate.health.MemberHealth;
import dev.quorate.model.MemberId;
import dev.quorate.zookeeper.ConfReport;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What is known of one member.
 *
 * @param pod the name of its pod
 * @param settings in effect; empty when unknown
 * @param volumeUse how much of the fullest of its volumes is used, in percent; unknown when nobody
 *     can tell
 * @param log what its log tells, when somebody has read it
 * @param probe what the performance probe met, where it is asked for
 * @param otherResults after how many transactions a comparison found its data different from the
 *     majority's; unknown without a comparison
 */
public record MemberSample(
    String pod,
    ObservedMember seen,
    MemberHealth health,
    Figures figures,
    Optional<Map<String, String>> settings,
    OptionalDouble volumeUse,
    LogSigns log,
    ProbeSummary probe,
    OptionalDouble otherResults) {

  public MemberId id() {
    return seen.id();
  }

  /** The same with what its log tells. */
  MemberSample with(LogSigns signs) {
    return new MemberSample(
        pod, seen, health, figures, settings, volumeUse, signs, probe, otherResults);
  }

  /** The same with what the performance probe met. */
  MemberSample with(ProbeSummary state) {
    return new MemberSample(
        pod, seen, health, figures, settings, volumeUse, log, state, otherResults);
  }

  /** The same when its results have been compared with those of the others. */
  MemberSample with(OptionalDouble others) {
    return new MemberSample(pod, seen, health, figures, settings, volumeUse, log, probe, others);
  }

  public Optional<Serving> serving() {
    return seen.serving();
  }

  public OptionalDouble figure(Figure figure) {
    return figures.get(figure);
  }

  /** A number among its settings. */
  public OptionalDouble setting(String key) {
    return settings.map(s -> ConfReport.number(s, key)).orElse(OptionalDouble.empty());
  }

  /** Whether its process may run; it does not without a pod, and not once it has ended. */
  public boolean runs() {
    return seen.pod()
        .map(pod ->
            pod.container() instanceof ContainerState.Running
                || pod.container() instanceof ContainerState.NotReported)
        .orElse(false);
  }

  /** Whether its process was started, and has not answered the kubelet since. */
  public boolean isStarting() {
    return seen.pod()
        .filter(pod -> pod.container().equals(new ContainerState.Running(false)))
        .isPresent();
  }

  /** Empty without a pod. */
  public String podUid() {
    return seen.pod().map(PodFacts::uid).orElse("");
  }

  /** Which data it has; without a volume, those of its pod. */
  public String volumeUid() {
    return seen.claim().map(ClaimFacts::uid).orElseGet(this::podUid);
  }

  /** Starts of its container after the first one, 0 without a pod. */
  public int restarts() {
    return seen.pod().map(PodFacts::restarts).orElse(0);
  }

  /** How its process ended last; empty when it never did. */
  public Optional<Exit> lastExit() {
    return seen.pod().flatMap(PodFacts::newestExit);
  }

  /** How its process ended, as long as it has not served again since. */
  public Optional<Exit> crash() {
    return seen.pod().filter(_ -> !health.isSynced()).flatMap(PodFacts::crash);
  }
}

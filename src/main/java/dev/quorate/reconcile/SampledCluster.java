package dev.quorate.reconcile;

import dev.quorate.diagnosis.Diagnosis;
import dev.quorate.diagnosis.sample.EnsembleSample;
import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.diagnosis.sample.ServerReport;
import dev.quorate.diagnosis.sample.Setup;
import dev.quorate.diagnosis.sample.VolumeForecast;
import dev.quorate.facts.ComparedData;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.Probed;
import dev.quorate.facts.ServerFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.ServerLine;
import dev.quorate.observe.Heard;
import dev.quorate.status.Findings;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is known of one cluster between two passes: what its members have said since the last one,
 * and what is wrong. Only one poll at a time changes it; passes come whenever they come.
 */
final class SampledCluster {
  private final Sampler.Questions questions;
  private final InstantSource time;
  private final ClientWatch clients;
  private volatile LastPass last;
  private int passes;
  private volatile ObservedState answered;
  private volatile Findings findings = Findings.NONE;
  private Diagnosis diagnosis = Diagnosis.nothing();
  private VolumeForecast volumes = VolumeForecast.NOTHING;
  private LogWatch logs = LogWatch.NOTHING;
  private volatile DigestWatch digests = DigestWatch.NOTHING;

  /**
   * What the last pass knew.
   *
   * @param planned epochs that began because the operator took the leader away
   * @param problems that the status tells, by their rules
   * @param restarts of members, by the operator
   * @param mayWrite whether a transaction may be committed in order to compare the members
   */
  record LastPass(
      Setup setup,
      ObservedState seen,
      Set<Long> planned,
      Set<String> problems,
      Restarts restarts,
      boolean mayWrite) {}

  SampledCluster(Sampler.Questions questions, InstantSource time, LastPass last) {
    this.questions = questions;
    this.time = time;
    this.clients = new ClientWatch(questions);
    this.last = last;
    this.answered = last.seen();
  }

  LastPass last() {
    return last;
  }

  /** A pass has asked the members itself. */
  synchronized void passed(LastPass pass) {
    last = pass;
    answered = pass.seen();
    passes++;
  }

  private synchronized int passes() {
    return passes;
  }

  /** What the last pass saw, with what the members have said since. */
  ObservedState answered() {
    return answered;
  }

  Findings findings() {
    return findings;
  }

  ComparedData compared() {
    return digests.comparison().result();
  }

  /**
   * Asks the members.
   *
   * @param examine whether the answers are a sample for the diagnosis
   * @return whether there is something that the last pass did not know
   */
  boolean poll(boolean examine) {
    int before = passes();
    var pass = last;
    var pods = pods(pass.seen());
    Map<MemberId, Heard> heard = questions.probes().hear(pods);
    var source = pass.seen().source();
    var foreign = source.isMoving() ? List.<ServerLine>of() : pass.seen().quorum().foreignVoters();
    var others = questions.probes().follow(foreign);
    var said = facts(heard);
    said.putAll(questions.probes().askSource(source.servers()));
    var now = pass.seen().answered(pass.setup().names(), time.instant(), said, others);
    boolean isNews = isNews(before, pass.seen(), now);
    var found = findings;
    var compared = compared();
    Map<MemberId, ServerReport> told = new TreeMap<>();
    heard.forEach((id, one) -> one.reports().ifPresent(r -> told.put(id, ServerReport.of(r))));
    volumes = volumes.next(now, told);
    if (examine) {
      diagnosis = diagnosis.next(sample(pass, now, told, pods));
      logs = logs.next(diagnosis, pass.setup().names(), questions.logs(), time.instant());
    }
    findings = (examine ? Findings.of(diagnosis, pass.problems()) : found).with(volumes);
    return isNews || !findings.equals(found) || hasVerdict(compared, told);
  }

  /** Whether a member with digest mismatches has just been cleared, for which a canary waits. */
  private boolean hasVerdict(ComparedData before, Map<MemberId, ServerReport> told) {
    return compared().cleared().stream()
        .filter(id -> !before.cleared().contains(id) && told.containsKey(id))
        .anyMatch(id -> told.get(id).figures().get(Figure.DIGEST_MISMATCHES).orElse(0) > 0);
  }

  /**
   * Takes what they said, unless a pass has asked them meanwhile.
   *
   * @param before how many passes there had been when they were asked
   */
  private synchronized boolean isNews(int before, ObservedState seen, ObservedState now) {
    if (passes != before) {
      return false;
    }
    answered = now;
    return !now.steady().equals(seen.steady());
  }

  private EnsembleSample sample(
      LastPass pass,
      ObservedState now,
      Map<MemberId, ServerReport> told,
      SortedMap<MemberId, PodFacts> pods) {
    var sample =
        EnsembleSample.of(pass.setup(), now, told)
            .planned(pass.planned())
            .restarted(pass.restarts().at(now.now()))
            .logged(logs.signs())
            .probed(questions.probe().apply(pass.setup().names()));
    digests =
        digests.next(sample, () -> questions.probes().digests(pods), () -> commit(pass, sample));
    return digests.comparison().in(sample).without(clients.next(sample));
  }

  private void commit(LastPass pass, EnsembleSample sample) {
    sample
        .leader()
        .filter(_ -> pass.mayWrite())
        .flatMap(leader -> leader.seen().pod())
        .flatMap(PodFacts::clientAddress)
        .ifPresent(server -> questions.barrier().accept(pass.setup().names(), server));
  }

  private static SortedMap<MemberId, PodFacts> pods(ObservedState seen) {
    SortedMap<MemberId, PodFacts> pods = new TreeMap<>();
    seen.members().forEach((id, member) -> member.pod().ifPresent(pod -> pods.put(id, pod)));
    return pods;
  }

  private static Map<MemberId, Probed<ServerFacts>> facts(Map<MemberId, Heard> heard) {
    Map<MemberId, Probed<ServerFacts>> facts = new TreeMap<>();
    heard.forEach((id, said) -> facts.put(id, said.facts()));
    return facts;
  }
}

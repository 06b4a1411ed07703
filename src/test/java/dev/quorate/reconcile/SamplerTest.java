package dev.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.diagnosis.sample.ProbeSummary;
import dev.quorate.diagnosis.sample.Setup;
import dev.quorate.diagnosis.sample.Thresholds;
import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.Probed;
import dev.quorate.facts.ServerFacts;
import dev.quorate.facts.ServerFacts.Load;
import dev.quorate.model.MemberId;
import dev.quorate.model.Names;
import dev.quorate.model.ProbeRound;
import dev.quorate.model.Reason;
import dev.quorate.observe.ServerProbes;
import dev.quorate.plan.Action;
import dev.quorate.plan.Outcomes;
import dev.quorate.status.Findings;
import dev.quorate.status.Pass;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.validation.Validated;
import dev.quorate.validation.subject.Refusal;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A sampler whose time passes when the test says so. */
class SamplerTest implements ServerProbes {
  private static final ResourceID ZK = new ResourceID("zk", "ns");

  private final List<ResourceID> told = new ArrayList<>();

  @AutoClose
  private final Sampler sampler =
      new Sampler(
          new Sampler.Questions(
              this,
              this::tail,
              this::rounds,
              (_, _) -> Optional.empty(),
              _ -> Probed.known(Optional.empty())),
          this::setup,
          Runnable::run,
          new Sampler.Rhythm(
              Duration.ofSeconds(10), Duration.ofSeconds(15), this::now, this::nanos));

  private ObservedStates answers = ObservedStates.healthy(3);
  private Duration elapsed = Duration.ofDays(300);
  private boolean fails;
  private Runnable meanwhile = () -> {};
  private Runnable whileAsked = () -> {};
  private int asked;
  private int samples;
  private final List<String> read = new ArrayList<>();
  private Probed<String> log = Probed.known("");
  private final Map<String, ProbeSummary> rounds = new TreeMap<>();

  @Override
  public Map<MemberId, Probed<ServerFacts>> ask(SortedMap<MemberId, PodFacts> pods) {
    asked++;
    whileAsked.run();
    if (fails) {
      throw new IllegalStateException("a defect");
    }
    Map<MemberId, Probed<ServerFacts>> said = new TreeMap<>();
    SortedMap<MemberId, ObservedMember> members = answers.build().members();
    pods.keySet().forEach(id -> said.put(id, members.get(id).server()));
    return said;
  }

  private Probed<String> tail(String namespace, String pod) {
    read.add(namespace + "/" + pod);
    return log;
  }

  /** Asked for once for each sample. */
  private Map<String, ProbeSummary> rounds(Names names) {
    samples++;
    return rounds;
  }

  private long nanos() {
    return elapsed.toNanos();
  }

  private Setup setup(Pass pass) {
    meanwhile.run();
    return new Setup(pass.names(), Map.of(), Thresholds.shipped(), Map.of());
  }

  private Instant now() {
    return ObservedStates.NOW.plus(elapsed);
  }

  private void pass() {
    sampler.passed(ZK, passed(ObservedStates.healthy(3)), null);
  }

  private static Pass passed(ObservedStates seen) {
    return new Pass.Refused(
        Ensembles.three().names(),
        new Validated.Refused(List.of(new Refusal("spec.replicas", "4 is even", "write 3"))),
        seen.build());
  }

  private void seconds(int count) {
    for (int second = 0; second < count; second++) {
      elapsed = elapsed.plusSeconds(1);
      sampler.tick();
    }
  }

  @Test
  void asksNobodyBeforeTheFirstPass() {
    seconds(60);
    assertThat(asked).isZero();
    assertThat(sampler.findings(ZK)).isEqualTo(Findings.NONE);
  }

  @Test
  void aClusterIsExaminedOnlyOnceItsFirstPassIsKnown() {
    meanwhile = sampler::tick;
    pass();
    seconds(1);
    assertThat(asked).isEqualTo(1);
  }

  @Test
  void asksSixTimesAMinuteAndFourAnswersAreForTheDiagnosis() {
    pass();
    seconds(600);
    assertThat(asked).isEqualTo(60);
    assertThat(samples).isEqualTo(40);
  }

  @Test
  void anAnswerThatTheLastPassDidNotKnowStartsTheNextOne() {
    pass();
    seconds(900);
    sampler.listen(told::add);
    answers = ObservedStates.healthy(3).syncing(2);
    seconds(10);
    assertThat(told).containsExactly(ZK);
    assertThat(answered().quorum()).isEqualTo(answers.build().quorum());

    sampler.passed(ZK, passed(answers), null);
    seconds(10);
    assertThat(told).containsExactly(ZK);
  }

  @Test
  void theEpochsThatARestoreSkipsAreNoElections() {
    pass();
    seconds(60);
    var begin = new Action.BeginHistory(new MemberId(1), null, null, "it begins alone");
    var plan = Plans.of(Reason.RECOVERING, Duration.ZERO, List.of(begin));
    answers = ObservedStates.healthy(3).epoch(ObservedStates.EPOCH + 100);
    sampler.passed(ZK, Plans.pass(Ensembles.three(), answers, plan, Outcomes.none()), null);
    seconds(60);
    assertThat(sampler.findings(ZK).problems()).isEmpty();
  }

  @Test
  void loadStartsNoPass() {
    answers = loaded(1);
    sampler.passed(ZK, passed(answers), null);
    seconds(900);
    sampler.listen(told::add);
    answers = loaded(9);
    seconds(10);
    assertThat(told).isEmpty();
    assertThat(answered().steady()).isEqualTo(answers.build().steady());
  }

  private static ObservedStates loaded(long requests) {
    var sessions = OptionalLong.of(requests);
    return ObservedStates.healthy(3)
        .load(
            1,
            new Load(
                1, 1, requests, sessions, requests, 1, requests, requests, OptionalLong.empty()));
  }

  /** It has asked the members itself, so an answer from before it is no news. */
  @Test
  void anAnswerFromBeforeAPassIsNotTold() {
    pass();
    seconds(900);
    sampler.listen(told::add);
    answers = ObservedStates.healthy(3).syncing(2);
    whileAsked = this::pass;
    seconds(1);
    seconds(9);
    assertThat(told).isEmpty();
    assertThat(answered()).isEqualTo(ObservedStates.healthy(3).build());
  }

  private ObservedState answered() {
    return sampler.answered(ZK).orElseThrow();
  }

  @Test
  void manyClustersAreAskedLessOften() {
    for (int cluster = 0; cluster < 1000; cluster++) {
      sampler.passed(new ResourceID("zk" + cluster, "ns"), passed(ObservedStates.healthy(3)), null);
    }
    seconds(60);
    assertThat(asked).isBetween(2000, 3000);
  }

  @Test
  void isClearAfterAMinuteAndTellsThat() {
    sampler.listen(told::add);
    pass();
    seconds(60);
    assertThat(sampler.findings(ZK).clear()).isEqualTo(Probed.known(true));
    assertThat(told).contains(ZK);
  }

  @Test
  void tellsOnlyOfWhatIsNew() {
    pass();
    seconds(90);
    sampler.listen(told::add);
    seconds(3600);
    assertThat(told).isEmpty();
  }

  @Test
  void whatAnEarlierOperatorToldStandsUntilTheRuleHasSeenEnough() {
    var status =
        Serialization.unmarshal("problems: [{rule: SlowLogDisk}]", ZookeeperClusterStatus.class);
    sampler.passed(ZK, passed(ObservedStates.healthy(3)), status);
    seconds(90);
    assertThat(sampler.findings(ZK).undecided()).containsExactly("SlowLogDisk");
    seconds(900);
    assertThat(sampler.findings(ZK).undecided()).isEmpty();
  }

  @Test
  void findsAProblemAndThatItIsOver() {
    pass();
    seconds(600);
    answers = ObservedStates.healthy(3).electing();
    seconds(120);
    assertThat(sampler.findings(ZK).problems())
        .extracting(p -> p.reason())
        .first()
        .isEqualTo("NoQuorum");

    answers = ObservedStates.healthy(3);
    seconds(120);
    assertThat(sampler.findings(ZK).clear()).isEqualTo(Probed.known(true));
  }

  @Test
  void aMemberThatFailsThePerformanceProbeHasAProblem() {
    pass();
    var failed = new ProbeRound.Failed("connect: no answer");
    rounds.put("zk-1", ProbeSummary.NONE.after(failed).after(failed).after(failed));
    seconds(120);
    assertThat(sampler.findings(ZK).problems())
        .extracting(p -> p.reason())
        .containsExactly("ProbeFails");

    rounds.clear();
    seconds(120);
    assertThat(sampler.findings(ZK).problems()).isEmpty();
  }

  @Test
  void readsNoLogWhileAllIsWell() {
    pass();
    seconds(3600);
    assertThat(read).isEmpty();
  }

  @Test
  void readsTheLogOfAMemberThatIsAwayAndAgainWhenItIsOld() {
    pass();
    seconds(60);
    answers = ObservedStates.healthy(3).unreachable(3);
    seconds(240);
    assertThat(read).containsOnly("ns/zk-2").hasSizeBetween(1, 2);
    int first = read.size();
    seconds(600);
    assertThat(read).hasSize(first + 2);
    answers = ObservedStates.healthy(3);
    seconds(120);
    int over = read.size();
    seconds(3600);
    assertThat(read).hasSize(over);
  }

  @Test
  void whatTheLogSaysIsTold() {
    log = Probed.known("WARN QuorumCnxManager - Cannot open channel to 1 at election address zk-0");
    pass();
    seconds(60);
    answers = ObservedStates.healthy(3).electing(3);
    seconds(300);
    assertThat(sampler.findings(ZK).problems().getFirst().message())
        .contains("zk-2 cannot reach another member that is running (zk-0; its log says once: ");
  }

  @Test
  void aLogThatCannotBeReadTellsNothing() {
    log = Probed.unknown("the operator may not read logs");
    pass();
    seconds(60);
    answers = ObservedStates.healthy(3).unreachable(3);
    seconds(300);
    assertThat(sampler.findings(ZK).problems())
        .extracting(p -> p.reason())
        .contains("MemberMissing")
        .doesNotContain("PeerUnreachable");
  }

  @Test
  void goesOnAfterAFailure() {
    pass();
    fails = true;
    seconds(30);
    fails = false;
    seconds(75);
    assertThat(sampler.findings(ZK).clear()).isEqualTo(Probed.known(true));
  }

  @Test
  void aClusterThatIsGoneIsAskedNoMore() {
    pass();
    seconds(30);
    int until = asked;
    sampler.stopPolling(ZK);
    seconds(60);
    assertThat(asked).isEqualTo(until);
    assertThat(sampler.findings(ZK)).isEqualTo(Findings.NONE);
  }
}

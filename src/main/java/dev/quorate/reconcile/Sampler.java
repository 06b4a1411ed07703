package dev.quorate.reconcile;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.diagnosis.sample.ProbeSummary;
import dev.quorate.diagnosis.sample.Setup;
import dev.quorate.facts.ClientPod;
import dev.quorate.facts.ComparedData;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.Probed;
import dev.quorate.model.Names;
import dev.quorate.observe.MemberLogs;
import dev.quorate.observe.ServerProbes;
import dev.quorate.plan.Action;
import dev.quorate.status.Findings;
import dev.quorate.status.Pass;
import dev.quorate.status.PlannedOutage;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the members of every cluster at a steady pace, beside the loop. An answer that the last pass
 * did not know starts the next one, and so does a problem; that is why the loop itself asks nobody
 * while nothing happens. What Kubernetes has of a cluster is taken from its last pass, so this
 * sends no request to the API server but for the logs of members with a problem or with other
 * clients, and a replica that makes no passes asks nobody.
 */
public final class Sampler implements AutoCloseable {
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Logger log = LoggerFactory.getLogger(Sampler.class);

  private final Questions questions;
  private final Function<Pass, Setup> setups;
  private final Executor threads;
  private final Rhythm rhythm;
  private final Map<ResourceID, Schedule> schedules = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("sampler").daemon().factory());
  private volatile Consumer<ResourceID> changed = _ -> {};

  /**
   * How often it asks, by which clocks. Many clusters share the polls ({@link NextLook#shared}).
   *
   * @param poll between two polls of one cluster
   * @param sample between two samples for the diagnosis; a poll is one when its time has come
   * @param time of day, for what is told
   * @param nanos monotonic, for intervals
   */
  public record Rhythm(Duration poll, Duration sample, InstantSource time, LongSupplier nanos) {
    public Rhythm {
      poll = poll.compareTo(sample) < 0 ? poll : sample;
    }
  }

  /**
   * Who is asked.
   *
   * @param probes the servers
   * @param logs their logs
   * @param probe the performance probe: how its latest rounds went, by the names of the pods
   * @param clients the sessions of a pod in a namespace, by the addresses of their clients
   * @param pods who has such an address
   * @param barrier commits a transaction that changes no data, through the server at an address
   */
  public record Questions(
      ServerProbes probes,
      MemberLogs logs,
      Function<Names, Map<String, ProbeSummary>> probe,
      BiFunction<String, PodFacts, Optional<Map<String, Integer>>> clients,
      Function<String, Probed<Optional<ClientPod>>> pods,
      BiConsumer<Names, String> barrier) {

    /** For a sampler that only reads. */
    public Questions(
        ServerProbes probes,
        MemberLogs logs,
        Function<Names, Map<String, ProbeSummary>> probe,
        BiFunction<String, PodFacts, Optional<Map<String, Integer>>> clients,
        Function<String, Probed<Optional<ClientPod>>> pods) {
      this(probes, logs, probe, clients, pods, (_, _) -> {});
    }
  }

  /** When the members of a cluster are asked next. */
  private static final class Schedule {
    private final SampledCluster cluster;
    private long nextPoll;
    private long nextSample;
    private volatile boolean polls;

    Schedule(SampledCluster cluster, long now) {
      this.cluster = cluster;
      nextPoll = now;
      nextSample = now;
    }
  }

  /**
   * @param setups what a pass says was asked for
   * @param threads that wait for answers
   */
  public Sampler(
      Questions questions, Function<Pass, Setup> setups, Executor threads, Rhythm rhythm) {
    this.questions = questions;
    this.setups = setups;
    this.threads = threads;
    this.rhythm = rhythm;
  }

  /** Whom it tells of a cluster of which it knows something that the last pass did not know. */
  void listen(Consumer<ResourceID> listener) {
    changed = listener;
  }

  /** Begins. */
  void start() {
    var _ =
        timer.scheduleWithFixedDelay(
            this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * A cluster exists, and this is what Kubernetes and its members said.
   *
   * @param told the status that the pass ended with
   */
  void passed(ResourceID id, Pass pass, ZookeeperClusterStatus told) {
    if (PlannedOutage.isIn(told)) {
      stopPolling(id);
      return;
    }
    var schedule = schedules.get(id);
    var restarts = schedule == null ? Restarts.NONE : schedule.cluster.last().restarts();
    var planned = schedule == null ? Set.<Long>of() : schedule.cluster.last().planned();
    var last =
        new SampledCluster.LastPass(
            setups.apply(pass),
            pass.state(),
            PlannedEpochs.after(planned, told),
            Findings.rulesTold(told),
            restarts.after(pass),
            ProbeTargets.mayWrite(pass));
    if (schedule == null || beginsHistory(pass)) {
      var cluster = new SampledCluster(questions, rhythm.time(), last);
      schedules.put(id, new Schedule(cluster, rhythm.nanos().getAsLong()));
    } else {
      schedule.cluster.passed(last);
    }
  }

  /** A restore or recovery skips epochs and replaces the data, so earlier samples do not apply. */
  private static boolean beginsHistory(Pass pass) {
    return pass instanceof Pass.Planned planned
        && planned.plan().actions().stream().anyMatch(Action.BeginHistory.class::isInstance);
  }

  /** What comparisons have shown about the data of a cluster's members. */
  ComparedData compared(ResourceID id) {
    var schedule = schedules.get(id);
    return schedule == null ? ComparedData.NOTHING : schedule.cluster.compared();
  }

  /** What is wrong with a cluster, as far as is known. */
  Findings findings(ResourceID id) {
    var schedule = schedules.get(id);
    return schedule == null ? Findings.NONE : schedule.cluster.findings();
  }

  /** What the last pass saw, with what the members have said since; empty before the first one. */
  Optional<ObservedState> answered(ResourceID id) {
    return Optional.ofNullable(schedules.get(id)).map(schedule -> schedule.cluster.answered());
  }

  /** How many are polled. */
  int clusters() {
    return schedules.size();
  }

  /** A cluster is gone, or its members are. */
  void stopPolling(ResourceID id) {
    schedules.remove(id);
  }

  /** Asks everybody whose time has come. */
  void tick() {
    long now = rhythm.nanos().getAsLong();
    long interval = NextLook.shared(rhythm.poll(), clusters()).toNanos();
    schedules.forEach((id, schedule) -> {
      if (now - schedule.nextPoll >= 0 && !schedule.polls) {
        schedule.nextPoll = now + interval;
        schedule.polls = true;
        boolean examine = now - schedule.nextSample >= 0;
        if (examine) {
          schedule.nextSample += Math.max(rhythm.sample().toNanos(), now - schedule.nextSample);
        }
        threads.execute(() -> poll(id, schedule, examine));
      }
    });
  }

  private void poll(ResourceID id, Schedule schedule, boolean examine) {
    try {
      if (schedule.cluster.poll(examine) && schedules.get(id) == schedule) {
        changed.accept(id);
      }
    } catch (RuntimeException e) {
      log.atError()
          .addKeyValue("namespace", id.getNamespace().orElse(""))
          .addKeyValue("cluster", id.getName())
          .addKeyValue("reason", "DiagnosisFailed")
          .setCause(e)
          .log("the cluster could not be examined; it is tried again");
    } finally {
      schedule.polls = false;
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}

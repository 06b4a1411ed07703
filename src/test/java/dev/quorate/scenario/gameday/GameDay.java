package dev.quorate.scenario.gameday;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Injects faults into one ensemble, one after another. A fault is over when {@code kubectl zk
 * doctor} finds no more problems. For each fault, checks which cause the command reports first and
 * measures how soon.
 */
public final class GameDay {
  private final DoctorRunner doctorRunner;
  private final Waiter waiter;
  private final List<Round> rounds = new ArrayList<>();

  public GameDay(DoctorRunner doctorRunner, Waiter waiter) {
    this.doctorRunner = doctorRunner;
    this.waiter = waiter;
  }

  /** Waits for a condition up to a time limit, and then fails with diagnostics. */
  public interface Waiter {
    void until(String description, Callable<Boolean> condition);
  }

  /**
   * A fault to inject.
   *
   * @param cause the rule that must be reported first
   * @param residualRules the rules that may still report a problem after the fault was healed
   */
  public record Fault(
      String description, String cause, Set<String> residualRules, Injection injection) {
    @Override
    public String toString() {
      return description;
    }
  }

  /** Injects and heals a fault. */
  public interface Injection {
    /** Injects the fault and returns the affected members. */
    Set<String> inject() throws Exception;

    void heal() throws Exception;

    /**
     * Whether the problem clears soon after healing. If it does not, no other fault can follow this
     * one.
     */
    default boolean clearsQuickly() {
      return true;
    }
  }

  /**
   * The result for one fault.
   *
   * @param reportedEarlier the other rules that were reported as causes until the expected one came
   *     first
   */
  public record Round(
      Fault fault, Duration timeToDetect, Set<String> reportedEarlier, Duration timeToClear) {
    public String row() {
      return "| %s | `%s` | %s | %.0f | %s |"
          .formatted(
              fault.description(),
              fault.cause(),
              reportedEarlier.isEmpty() ? "" : "`" + String.join("`, `", reportedEarlier) + "`",
              seconds(timeToDetect),
              fault.injection().clearsQuickly() ? "%.0f".formatted(seconds(timeToClear)) : "");
    }

    private static double seconds(Duration duration) {
      return duration.toMillis() / 1000.0;
    }
  }

  /** Injects the fault, waits until its cause is reported, and heals it. */
  public Round play(Fault fault) throws Exception {
    awaitClear(fault, new LinkedHashSet<>());
    var start = Instant.now();
    var members = fault.injection().inject();
    Set<String> reportedEarlier = new LinkedHashSet<>();
    var report = new AtomicReference<DoctorRunner.Report>();
    waiter.until(
        "%s: %s is told first".formatted(fault.description(), fault.cause()),
        () -> isCauseReportedFirst(fault, report, reportedEarlier));
    var timeToDetect = Duration.between(start, Instant.now());
    assertThat(report.get().causes().getFirst().member()).as(report.get().text()).isIn(members);
    assertThat(report.get().text()).contains("next: kubectl ");
    var causes =
        members.stream().map(member -> new DoctorRunner.Cause(fault.cause(), member)).toList();
    if (!report.get().causes().containsAll(causes)) {
      waiter.until(
          "the doctor reports " + causes, () -> doctorRunner.run().causes().containsAll(causes));
    }
    var healed = Instant.now();
    fault.injection().heal();
    Set<String> reportedAfterHealing = new LinkedHashSet<>();
    if (fault.injection().clearsQuickly()) {
      awaitClear(fault, reportedAfterHealing);
    }
    var round =
        new Round(fault, timeToDetect, reportedEarlier, Duration.between(healed, Instant.now()));
    rounds.add(round);
    assertThat(reportedEarlier)
        .as("causes reported for %s", fault.description())
        .isSubsetOf(acceptableRules(fault));
    reportedAfterHealing.removeAll(fault.residualRules());
    assertThat(reportedAfterHealing)
        .as("causes reported after %s", fault.description())
        .isSubsetOf(acceptableRules(fault));
    return round;
  }

  /** Returns the expected cause and its consequences. Any other rule is a wrong cause. */
  private static Set<String> acceptableRules(Fault fault) {
    Set<String> rules =
        new LinkedHashSet<>(DiagnosticRules.findByName(fault.cause()).orElseThrow().consequences());
    rules.add(fault.cause());
    return rules;
  }

  private boolean isCauseReportedFirst(
      Fault fault, AtomicReference<DoctorRunner.Report> last, Set<String> reportedEarlier) {
    var report = doctorRunner.run();
    last.set(report);
    report.causes().stream().map(DoctorRunner.Cause::rule).forEach(reportedEarlier::add);
    reportedEarlier.remove(fault.cause());
    return report.hasFirstCause(fault.cause());
  }

  private void awaitClear(Fault fault, Set<String> seen) {
    waiter.until(
        fault.description() + ": nothing is wrong",
        () -> {
          var report = doctorRunner.run();
          report.causes().stream().map(DoctorRunner.Cause::rule).forEach(seen::add);
          return report.isClear();
        });
  }

  /** Returns the results of all faults as a Markdown table. */
  public List<String> table() {
    List<String> lines = new ArrayList<>();
    lines.add("| fault | told first | told before | told after, s | clear after, s |");
    lines.add("|---|---|---|---|---|");
    rounds.stream().map(Round::row).forEach(lines::add);
    return lines;
  }
}

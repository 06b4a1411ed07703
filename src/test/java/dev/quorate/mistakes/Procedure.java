package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The steps of each check. An instance runs the trials of one setup and check in one sandbox. */
final class Procedure implements AutoCloseable {
  private static final String DATA = "/data";

  private final Sandbox sandbox;
  private final Setup setup;
  private final Consumer<String> transcript;

  /** The znodes that clients must see whenever they are served. */
  private final List<String> paths = new ArrayList<>();

  private Subject subject;
  private int resources;

  /** The objects of the ensemble without a mistake. */
  private Optional<Snapshot> expected = Optional.empty();

  /**
   * @param transcript receives what the user is told
   */
  Procedure(Sandbox sandbox, Setup setup, Consumer<String> transcript) {
    this.sandbox = sandbox;
    this.setup = setup;
    this.transcript = transcript;
    nextSubject();
  }

  /** Creates what the check starts from. */
  void prepare(Check check) throws Exception {
    var spec = setup.specFor(check);
    for (var prerequisite : setup.needs()) {
      prerequisite.provide(sandbox, spec);
    }
    if (setup.isCluster() && setup.needs().stream().anyMatch(Prerequisite::hasData)) {
      paths.add(Prerequisite.EARLIER_DATA);
    }
    if (check != Check.CREATE) {
      expected = Optional.of(createWithoutMistake(check));
      writeData();
    }
  }

  Snapshot createWithoutMistake(Check check) throws Exception {
    subject.apply(setup.specFor(check));
    awaitRecovery();
    return Snapshot.of(sandbox);
  }

  /** Sets the objects that a corrected new ensemble must end up with. */
  void expect(Snapshot snapshot) {
    expected = Optional.of(snapshot);
  }

  void run(Trial trial) throws Exception {
    switch (trial.check()) {
      case CREATE -> create(trial);
      case EDIT -> edit(trial);
      case RECREATE, OMIT -> recreate(trial);
    }
  }

  private void create(Trial trial) throws Exception {
    makeMistake(trial);
    if (setup.isCluster() && trial.outcome().type() == Outcome.Type.WORKS) {
      writeData();
    }
    correct(trial);
    if (!setup.isCluster()) {
      subject.delete();
      nextSubject();
    }
  }

  private void edit(Trial trial) throws Exception {
    int voters =
        Math.min(
            trial.rightSpec().path("replicas").asInt(),
            trial.wrongSpec().path("replicas").asInt(Integer.MAX_VALUE));
    try (var watch = new VoterWatch(sandbox.client())) {
      makeMistake(trial);
      checkData(!trial.outcome().outage());
      correct(trial);
      assertThat(trial.outcome().outage() || watch.alwaysHad(voters / 2 + 1))
          .as("a majority of the voters was always running")
          .isTrue();
    }
  }

  /**
   * After an omission, and whenever the API server insists, the user deletes the resource once more
   * to return to the original manifest. Otherwise the user applies it over the wrong one.
   */
  private void recreate(Trial trial) throws Exception {
    subject.delete();
    makeMistake(trial);
    checkData(trial.outcome().type() == Outcome.Type.WORKS);
    if (trial.check() == Check.OMIT || subject.tryToApply(trial.rightSpec()).isPresent()) {
      subject.delete();
    }
    correct(trial);
  }

  private void makeMistake(Trial trial) {
    if (trial.outcome().type() == Outcome.Type.REJECTED) {
      for (var one : trial.cases()) {
        var rejection = subject.tryToApply(one.wrongSpec()).orElse("accepted");
        transcript.accept(rejection);
        assertThat(rejection).as("rejection of %s", one).contains(one.field().split("\\."));
      }
    } else {
      subject.apply(trial.wrongSpec());
      var reports = trial.outcome().texts();
      transcript.accept(subject.awaitStatus(reports.isEmpty() ? setup.ready() : reports));
    }
  }

  private void correct(Trial trial) throws Exception {
    var rejection = subject.tryToApply(trial.rightSpec());
    var step = trial.outcome().step().or(() -> rejection.flatMap(_ -> setup.step()));
    if (step.isEmpty()) {
      assertThat(rejection).as("rejection of the correction").isEmpty();
    } else {
      String words = sandbox.expand(step.get().says());
      String message = rejection.orElseGet(() -> subject.awaitStatus(List.of(words)));
      transcript.accept(message);
      assertThat(message).as("the remaining step").contains(words);
      take(step.get(), trial);
    }
    awaitRecovery();
  }

  private void take(Step step, Trial trial) throws Exception {
    switch (step.action()) {
      case RUN ->
          sandbox
              .platform()
              .run(
                  sandbox.namespace(),
                  sandbox.expand(Objects.requireNonNullElse(step.command(), step.says())));
      case RECREATE -> {
        subject.delete();
        nextSubject();
        subject.apply(trial.rightSpec());
      }
      case REVERT -> {
        subject.apply(trial.wrongSpec());
        expected = Optional.empty();
      }
    }
  }

  private void awaitRecovery() throws Exception {
    subject.awaitStatus(setup.ready());
    checkData(true);
    expected.ifPresent(objects ->
        Eventually.passes(() ->
            assertThat(Snapshot.of(sandbox).differencesFrom(objects))
                .as("traces of the mistake")
                .isEmpty()));
  }

  private void writeData() {
    sandbox.clients().write(DATA);
    paths.add(DATA);
  }

  private void checkData(boolean requiresService) throws Exception {
    for (String path : paths) {
      if (requiresService) {
        sandbox.clients().awaitAllData(path);
      } else {
        sandbox.clients().assertAllDataOrNoService(path);
      }
    }
  }

  /** An ensemble needs its name to find its PVCs. Backups and restores cannot reuse a name. */
  private void nextSubject() {
    String name = setup.isCluster() ? Sandbox.ENSEMBLE : "orders-" + ++resources;
    subject = new Subject(sandbox, setup.kind(), name);
    sandbox.define("RESOURCE", name);
  }

  String describe() {
    return "namespace %s:\n%s".formatted(sandbox.namespace(), subject.status());
  }

  @Override
  public void close() {
    sandbox.close();
  }
}

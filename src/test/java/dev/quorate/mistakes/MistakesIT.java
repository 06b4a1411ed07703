package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs the table of mistakes. {@code -Dquorate.mistakes} is {@code all}, or a regular expression
 * that selects cases by a part of their name, such as {@code jvm.heap/edit}. Without it, only the
 * known faults run.
 */
class MistakesIT {
  private static final String SELECTION = "quorate.mistakes";

  /** A lane mostly waits, for probes and for the operator. */
  static final int LANES_PER_CORE = 4;

  private final ExecutorService executor =
      Executors.newFixedThreadPool(LANES_PER_CORE * Runtime.getRuntime().availableProcessors());
  private Platform platform;

  @TestFactory
  @DisabledIfSystemProperty(named = SELECTION, matches = ".+")
  Stream<DynamicTest> knownFaultsStayFixed() throws Exception {
    return run(Case::knownFault);
  }

  @TestFactory
  @Tag("mistakes")
  @EnabledIfSystemProperty(named = SELECTION, matches = ".+")
  Stream<DynamicTest> mistakeCostsNoDataAndItsCorrectionWorks() throws Exception {
    String selection = System.getProperty(SELECTION);
    var names = Pattern.compile(selection.equals("all") ? "" : selection);
    return run(one -> names.matcher(one.toString()).find());
  }

  private Stream<DynamicTest> run(Predicate<Case> isSelected) throws Exception {
    List<Case> cases = Table.cases().stream().filter(Case::applies).filter(isSelected).toList();
    assertThat(cases).as("the selected cases").isNotEmpty();
    platform = new Platform("mistakes");
    var lanes = Lane.of(platform, Trial.of(cases));
    lanes.forEach(executor::execute);
    return lanes.stream()
        .flatMap(lane -> lane.results().entrySet().stream())
        .map(result -> dynamicTest(result.getKey().toString(), result.getValue()::join));
  }

  @AfterEach
  void stop() {
    executor.close();
    if (platform != null) {
      platform.close();
    }
  }
}

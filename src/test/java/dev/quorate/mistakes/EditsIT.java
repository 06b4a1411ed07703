package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs the table of edits. {@code -Dquorate.edits} is {@code all}, or a regular expression that
 * selects cases by a part of their name, such as {@code storage.data.size/stopped}. Without it,
 * only the known faults run.
 */
class EditsIT {

  private static final String SELECTION = "quorate.edits";

  private final ExecutorService executor =
      Executors.newFixedThreadPool(
          MistakesIT.LANES_PER_CORE * Runtime.getRuntime().availableProcessors());
  private Platform platform;

  @TestFactory
  @DisabledIfSystemProperty(named = SELECTION, matches = ".+")
  Stream<DynamicTest> knownFaultsStayFixed() throws Exception {
    return run((_, knownFault) -> knownFault);
  }

  @TestFactory
  @Tag("edits")
  @EnabledIfSystemProperty(named = SELECTION, matches = ".+")
  Stream<DynamicTest> editIsInEffectOrReportedAndCanBeReverted() throws Exception {
    String selection = System.getProperty(SELECTION);
    var names = Pattern.compile(selection.equals("all") ? "" : selection);
    return run((name, _) -> names.matcher(name).find());
  }

  /** The lanes of running ensembles start first, because the others wait for their results. */
  private Stream<DynamicTest> run(EditLanes.Selection selection) throws Exception {
    platform = new Platform("edits");
    var setups =
        Table.editSetups().stream().map(s -> new EditLanes(platform, s, selection)).toList();
    var lanes =
        Stream.concat(
                setups.stream().map(EditLanes::running),
                setups.stream().flatMap(setup -> setup.others().stream()))
            .filter(lane -> !lane.results().isEmpty())
            .toList();
    assertThat(lanes).as("the selected cases").isNotEmpty();
    lanes.forEach(executor::execute);
    return lanes.stream()
        .flatMap(lane -> lane.results().entrySet().stream())
        .map(result -> dynamicTest(result.getKey(), result.getValue()::join));
  }

  @AfterEach
  void stop() {
    executor.close();
    if (platform != null) {
      platform.close();
    }
  }
}

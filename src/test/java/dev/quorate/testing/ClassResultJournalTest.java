package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The static classes are examples. JUnit does not run them as a part of this class. */
class ClassResultJournalTest {
  @ParameterizedTest
  @CsvSource({
    "Passing, passed",
    "OneCaseFails, failed",
    "TeardownFails, failed",
    "Aborting, skipped",
    "DisabledClass, skipped",
    "WithoutCases, empty"
  })
  void classHasTheWorstOutcomeOfItsParts(String example, String outcome, @TempDir Path folder)
      throws IOException {
    var file = folder.resolve("journal");
    var className = getClass().getName() + "$" + example;
    var config =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .addTestExecutionListeners(new ClassResultJournal(Optional.of(file)))
            .build();

    LauncherFactory.create(config)
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(selectClass(className)).build());

    assertThat(Files.readAllLines(file))
        .singleElement()
        .asString()
        .startsWith(className)
        .matches("\\S+ " + outcome + " \\d+");
  }

  static class Passing {
    @Test
    void passes() {}
  }

  static class OneCaseFails {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failsFirst(boolean passes) {
      assertThat(passes).isTrue();
    }
  }

  static class TeardownFails extends Passing {
    @AfterAll
    static void tearDown() {
      fail("the teardown fails");
    }
  }

  static class Aborting extends Passing {
    @Test
    void aborts() {
      abort();
    }
  }

  @Disabled("an example of a disabled class")
  static class DisabledClass extends Passing {}

  static class WithoutCases {
    @TestFactory
    Stream<DynamicTest> none() {
      return Stream.empty();
    }
  }
}

package dev.quorate.ensemble.planner.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests that no problem blocks the change that its runbook or troubleshooting page prescribes. */
class CuresTest {
  @TestFactory
  @Tag("slow")
  Stream<DynamicTest> changeTakesEffectWhileTheProblemExists() {
    return rows(Cure.Planned.class)
        .flatMap(cure -> cure.incidents().stream().map(incident -> test(cure, incident)));
  }

  private static DynamicTest test(Cure.Planned cure, Incident incident) {
    String name = "%s, %s: %s".formatted(cure.page(), incident, cure.patch());
    return dynamicTest(
        name,
        () -> {
          var ensemble = new TroubledEnsemble(incident, cure.settings());
          assertThatCode(
                  () -> {
                    ensemble.edit(cure.patch());
                    cure.outcome().accept(ensemble);
                  })
              .as(name)
              .doesNotThrowAnyException();
        });
  }

  @Test
  void everyFieldThatAPageNamesHasARow() throws IOException {
    List<String> missing = new ArrayList<>();
    for (Path page : pages()) {
      NamedFields.onPage(page).stream()
          .filter(field -> !hasRow(name(page), field))
          .forEach(field -> missing.add(name(page) + ": " + field));
    }

    assertThat(missing).as("fields without a row in CureTable").isEmpty();
  }

  private static boolean hasRow(String page, String field) {
    return CureTable.ROWS.stream()
        .filter(cure -> cure.page().equals(page))
        .flatMap(cure -> cure.fields().stream())
        .anyMatch(changed -> (changed + ".").startsWith(field + "."));
  }

  @Test
  void everyRowBelongsToAPage() throws IOException {
    assertThat(CureTable.ROWS)
        .extracting(Cure::page)
        .isSubsetOf(pages().stream().map(CuresTest::name).toList());
  }

  @Test
  void everyTestThatARowNamesExists() {
    assertThat(rows(Cure.TestedElsewhere.class).toList())
        .allSatisfy(cure -> {
          var test = cure.test().split("#", 2);
          var type = Class.forName("dev.quorate." + test[0], false, getClass().getClassLoader());
          assertThat(type.getDeclaredMethods()).extracting(Method::getName).contains(test[1]);
        });
  }

  @Test
  void pageOfAChangeThatWaitsLinksToTheProcedure() throws IOException {
    var waiting =
        rows(Cure.Planned.class)
            .filter(cure -> cure.outcome() instanceof Procedure)
            .map(Cure::page)
            .toList();

    assertThat(pages())
        .filteredOn(page -> waiting.contains(name(page)))
        .isNotEmpty()
        .allSatisfy(page -> assertThat(page).content().containsPattern(Procedure.IN_MANUAL));
  }

  private static <T extends Cure> Stream<T> rows(Class<T> kind) {
    return CureTable.ROWS.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The two indexes only quote the pages. */
  private static List<Path> pages() throws IOException {
    try (var runbooks = Files.list(Path.of("docs/runbooks"));
        var troubleshooting = Files.list(Path.of("docs/troubleshooting"))) {
      return Stream.concat(runbooks, troubleshooting)
          .filter(page -> !page.endsWith("README.md"))
          .sorted()
          .toList();
    }
  }

  private static String name(Path page) {
    return page.getFileName().toString().replace(".md", "");
  }
}

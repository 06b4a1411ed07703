package dev.quorate.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.operator.config.OperatorConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enforces the package table of docs/architecture.md, and the other structural rules. */
class ArchitectureTest {
  private static final JavaClasses MAIN_CLASSES =
      new ClassFileImporter()
          // The member extension is a resource of the operator, and runs in ZooKeeper.
          .withImportOption(location -> !location.contains("/member-extension/"))
          .importUrl(OperatorConfig.class.getProtectionDomain().getCodeSource().getLocation());

  private static final int MAX_DEPENDENCIES = 12;
  private static final int MAX_CYCLE = 3;

  static Stream<ArchRule> rules() throws IOException {
    return new ArchitectureRules(PackageTable.of(Path.of("docs/architecture.md"))).all();
  }

  @ParameterizedTest
  @MethodSource("rules")
  void mainCodeFollowsTheRule(ArchRule rule) {
    rule.check(MAIN_CLASSES);
  }

  /** Understanding one file should not require reading its whole package. */
  @Test
  void filesDependOnFewOthersOfTheirPackage() {
    var tooCoupled =
        PackageCoupling.of(MAIN_CLASSES).entrySet().stream()
            .filter(entry ->
                entry.getValue().p90Dependencies() > MAX_DEPENDENCIES
                    || entry.getValue().largestCycle() > MAX_CYCLE)
            .map(Map.Entry::getKey)
            .toList();
    assertThat(tooCoupled).isEmpty();
  }

  @Test
  void everyPackageHasPackageInfo() throws IOException {
    var sources =
        Stream.of("main", "local", "tools", "test").map(ArchitectureTest::sources).toList();
    assertThat(PackageInfoCheck.findUndocumentedPackages(sources))
        .as("packages without package-info.java")
        .isEmpty();
  }

  /** These methods assume the default server IDs, but an adopted ensemble may use others. */
  @Test
  void serverIdsAreMappedThroughTheEnsemble() {
    noClasses()
        .should()
        .callMethod(MemberId.class, "ordinal")
        .orShould()
        .callMethod(MemberId.class, "of", Role.class, int.class)
        .check(MAIN_CLASSES);
  }

  /** Users run the local cluster in the quickstart, so it must work without the tests. */
  @Test
  @Tag("slow")
  void localClusterUsesNoTestCode() {
    var tests = resideInAPackage("dev.quorate..").and(not(isIn("main").or(isIn("local"))));
    noClasses()
        .that(isIn("local"))
        .should()
        .dependOnClassesThat(
            tests.or(resideInAnyPackage("org.junit..", "org.assertj..", "org.awaitility..")))
        .check(new ClassFileImporter().importPackages("dev.quorate.local"));
  }

  /** Only the benchmarks share helpers with the tests. */
  @Test
  @Tag("slow")
  void generatorsAndTheImageBuilderUseNoTestCode() {
    noClasses()
        .that(isIn("tools"))
        .should()
        .dependOnClassesThat(isIn("test"))
        .check(
            new ClassFileImporter()
                .importPackages(
                    "dev.quorate.api.crd",
                    "dev.quorate.artifacts",
                    "dev.quorate.dashboards",
                    "dev.quorate.ensemble.diagnosis",
                    "dev.quorate.image"));
  }

  private static Path sources(String folder) {
    return Path.of("src", folder, "java");
  }

  private static DescribedPredicate<JavaClass> isIn(String folder) {
    return DescribedPredicate.describe(
        "are in " + sources(folder),
        type -> {
          var outermost =
              type.getBaseComponentType().getName().replaceFirst("\\$.*", "").replace('.', '/');
          return Files.exists(sources(folder).resolve(outermost + ".java"));
        });
  }
}

package dev.quorate.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The ArchUnit rules for the operator's main code. */
final class ArchitectureRules {
  private static final String BASE = "dev.quorate";

  private static final String[] PURE = {
    "api",
    "model",
    "backup.task",
    "backup.controller.pod",
    "ensemble.state",
    "ensemble.validation",
    "ensemble.desired",
    "ensemble.plan",
    "ensemble.planner",
    "ensemble.request",
    "ensemble.diagnosis",
    "ensemble.status",
    "tenant.credential",
    "tenant.acl",
    "tenant.user.plan",
    "tenant.znode.plan"
  };

  private final PackageTable table;

  ArchitectureRules(PackageTable table) {
    this.table = table;
  }

  private static String[] packages(String... names) {
    return Arrays.stream(names)
        .map(name -> name.equals("root") ? BASE : BASE + "." + name + "..")
        .toArray(String[]::new);
  }

  private DescribedPredicate<JavaClass> inRow(String description, Predicate<String> row) {
    return DescribedPredicate.describe(
        description, type -> table.rowOf(type.getPackageName()).filter(row).isPresent());
  }

  ArchRule dependsOnlyOnAllowedPackages(String row) {
    return noClasses()
        .that(inRow("are in " + row, row::equals))
        .should()
        .dependOnClassesThat(inRow("are in a forbidden package", to -> !table.allows(row, to)))
        .because("docs/architecture.md lists what `" + row + "` may depend on");
  }

  ArchRule everyPackageIsInTheTable() {
    return classes()
        .that()
        .doNotHaveSimpleName("package-info")
        .should(be(inRow("in a package of the table", _ -> true)))
        .because("docs/architecture.md has a row for every package");
  }

  static ArchRule noCyclesBelow(String parent) {
    return slices().matching(parent + ".(*)..").should().beFreeOfCycles();
  }

  ArchRule purePackagesHaveNoSideEffects() {
    return noClasses()
        .that()
        .resideInAnyPackage(packages(PURE))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "io.fabric8.kubernetes.client..",
                    "io.javaoperatorsdk..",
                    "org.apache.zookeeper..",
                    "org.apache.curator..",
                    "io.micrometer..",
                    "io.prometheus..",
                    "org.slf4j..",
                    "java.net..",
                    "java.nio.file..",
                    "java.util.concurrent..")
                .and(not(name("io.fabric8.kubernetes.client.CustomResource")))
                .and(not(name("io.javaoperatorsdk.operator.processing.event.ResourceID")))
                // Inet6Address is used only as a value, without a DNS lookup.
                .and(not(name("java.net.Inet6Address")))
                .or(name("java.io.File"))
                .or(name("java.util.Random")))
        .because("pure packages do no I/O, start nothing and do not log");
  }

  /** The packages of these classes also have values that the planners use. */
  ArchRule purePackagesUseNoConnectedObjects() {
    return noClasses()
        .that()
        .resideInAnyPackage(packages(PURE))
        .should()
        .callMethodWhere(
            target("dev\\..*\\.(TreeSession|ObjectWriter|EnsembleCache|StatusReporter)", ".*")
                .or(target(".*\\.EnsembleLookup", "find|findCached|isCached|client|ensembles")))
        .because("a planner decides only from its facts");
  }

  ArchRule noClassReadsTheSystemClock() {
    return noClasses()
        .should()
        .callMethodWhere(
            target("java.time.*", "now")
                .or(target("java.lang.System", "currentTimeMillis"))
                .or(target("java.lang.Thread", "sleep")))
        .because("tests must be able to control time through an injected Clock or counter");
  }

  ArchRule purePackagesDoNotMeasureTime() {
    return noClasses()
        .that()
        .resideInAnyPackage(packages(PURE))
        .should()
        .callMethodWhere(target("java.lang.System", "nanoTime"))
        .because("equal input gives equal output");
  }

  ArchRule onlyEntryPointsReadTheEnvironment() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(packages("root", "operator"))
        .and(not(name(BASE + ".cli.Main")))
        .should()
        .callMethodWhere(
            target("java.lang.System", "getenv|getProperty|getProperties|exit")
                .or(target("java.lang.Runtime", "exit|halt"))
                .or(target("java.time.(Clock|InstantSource)", "system.*")))
        .because("only the entry points choose the clock, read the settings and exit the process");
  }

  ArchRule zooKeeperLibrariesAreConfined() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(packages("zookeeper", "backup"))
        .or()
        .resideInAnyPackage(packages("backup.controller"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.apache.zookeeper..", "org.apache.curator..");
  }

  ArchRule kubernetesClientIsConfined() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            packages(
                "api",
                "backup.controller",
                "cli",
                "ensemble.execute",
                "ensemble.lookup",
                "ensemble.monitor",
                "ensemble.observe",
                "ensemble.reconcile",
                "ensemble.retention",
                "kubeconfig",
                "operator",
                "migration.pravega",
                "root",
                "runtime.client",
                "runtime.lease",
                "runtime.loop",
                "runtime.resource",
                "runtime.write",
                "tenant"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.fabric8.kubernetes.client..", "io.javaoperatorsdk..");
  }

  ArchRule onlyWriterPackagesWriteToKubernetes() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            packages("ensemble.execute", "runtime.write", "runtime.lease", "cli.adopt.steps"))
        .and(not(name(BASE + ".cli.cluster.AnnotationWriter")))
        .and(not(name(BASE + ".cli.command.backup.FileRestore")))
        .and(not(name(BASE + ".cli.command.backup.SubtreeRequest")))
        .and(not(name(BASE + ".cli.storageversion.StorageVersionMigrator")))
        .and(not(name(BASE + ".cli.adopt.SourceNameRedirector")))
        .should()
        .callMethodWhere(
            target(
                "io\\.fabric8\\.kubernetes\\.client\\..*",
                "create|createOr.*|update|updateStatus|patch|patchStatus|replace|replaceStatus"
                    + "|edit|editStatus|delete|deleteByName|evict|scale|serverSideApply|raw"))
        .because(
            "the operator writes only through ensemble.execute, runtime.write and runtime.lease; the"
                + " CLI sets annotations, restores a file, migrates stored versions and takes"
                + " over a source ensemble");
  }

  ArchRule valuesAreImmutable() {
    return fields()
        .that()
        .areDeclaredInClassesThat(
            resideInAnyPackage(packages("model", "ensemble.state"))
                .or(
                    resideInAnyPackage(packages("ensemble.plan", "ensemble.planner"))
                        .and(implementsInterface("Action"))))
        .should()
        .beFinal()
        .allowEmptyShould(true);
  }

  ArchRule valuesCannotBeExtended() {
    return classes()
        .that(
            resideInAnyPackage(packages("model", "ensemble.state"))
                .or(
                    resideInAnyPackage(packages("ensemble.plan", "ensemble.planner"))
                        .and(implementsInterface("Action"))))
        .and()
        .areNotInterfaces()
        .should(CustomArchConditions.BE_FINAL)
        .allowEmptyShould(true);
  }

  ArchRule staticFieldsAreFinal() {
    return fields().that().areStatic().should().beFinal().allowEmptyShould(true);
  }

  ArchRule staticCollectionsAreImmutable() {
    return classes().should(CustomArchConditions.HAVE_NO_STATIC_MUTABLE_COLLECTION);
  }

  ArchRule classNamesAreSpecific() {
    return noClasses()
        .should()
        .haveSimpleNameEndingWith("Util")
        .orShould()
        .haveSimpleNameEndingWith("Utils")
        .orShould()
        .haveSimpleNameEndingWith("Helper")
        .orShould()
        .haveSimpleNameEndingWith("Manager")
        .orShould()
        .haveSimpleNameEndingWith("Impl")
        .orShould()
        .haveSimpleNameStartingWith("Abstract");
  }

  ArchRule planningRulesAreStateless() {
    return fields()
        .that()
        .areDeclaredInClassesThat(
            resideInAnyPackage(packages("ensemble.plan", "ensemble.planner"))
                .and(implementsInterface("PlanningRule")))
        .should()
        .beFinal()
        .allowEmptyShould(true);
  }

  ArchRule resourcesHaveNoDefaultsInJava() {
    return methods()
        .that()
        .areDeclaredInClassesThat(
            assignableTo("io.fabric8.kubernetes.client.CustomResource")
                .and(resideInAnyPackage(packages("api"))))
        .should()
        .haveNameNotMatching("init(Spec|Status)")
        .because(
            "the finalizer is applied with a fresh instance and would overwrite the user's spec")
        .allowEmptyShould(true);
  }

  ArchRule publicMethodsTakeNoOptional() {
    return methods()
        .that()
        .arePublic()
        .and()
        .doNotHaveName("equals")
        .should(CustomArchConditions.TAKE_NO_OPTIONAL)
        .because("Optional is a return type; an optional parameter needs an overload");
  }

  Stream<ArchRule> all() {
    return Stream.concat(
        table.rows().stream().map(this::dependsOnlyOnAllowedPackages),
        Stream.of(
            everyPackageIsInTheTable(),
            noCyclesBelow(BASE),
            noCyclesBelow(BASE + ".ensemble"),
            noCyclesBelow(BASE + ".runtime"),
            noCyclesBelow(BASE + ".tenant"),
            purePackagesHaveNoSideEffects(),
            purePackagesUseNoConnectedObjects(),
            noClassReadsTheSystemClock(),
            purePackagesDoNotMeasureTime(),
            onlyEntryPointsReadTheEnvironment(),
            zooKeeperLibrariesAreConfined(),
            kubernetesClientIsConfined(),
            onlyWriterPackagesWriteToKubernetes(),
            valuesAreImmutable(),
            valuesCannotBeExtended(),
            staticFieldsAreFinal(),
            staticCollectionsAreImmutable(),
            classNamesAreSpecific(),
            planningRulesAreStateless(),
            resourcesHaveNoDefaultsInJava(),
            publicMethodsTakeNoOptional()));
  }

  private static DescribedPredicate<JavaClass> implementsInterface(String simpleName) {
    return DescribedPredicate.describe(
        "implements " + simpleName,
        c -> c.getAllRawInterfaces().stream().anyMatch(i -> i.getSimpleName().equals(simpleName)));
  }

  private static DescribedPredicate<JavaCall<?>> target(String owner, String method) {
    return JavaCall.Predicates.target(nameMatching(method))
        .and(
            JavaCall.Predicates.target(
                AccessTarget.Predicates.declaredIn(nameMatching(owner).forSubtype())));
  }
}

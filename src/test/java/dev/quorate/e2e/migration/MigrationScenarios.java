package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Takes a source over, rolls back, takes it over again and finishes, with the {@code adopt}
 * commands.
 */
record MigrationScenarios(MigrationFixture migration) {
  static final String TARGET_VERSION = "3.9.7";

  private static final String HELM = "\"${QUORATE_HELM:-helm}\"";

  /** Adopts in place, and scales a single server to three. */
  void adoptInPlace(String rollbackOptions) throws Exception {
    var source = migration.source();
    String name = source.name();
    assertThat(migration.runAdoptCheck(name)).contains("can be adopted in place");
    var identities = source.pvcAndServiceUids();
    var pods = source.uids();

    migration.startMeasurement();
    migration.adoptWithInterruption("start " + name);
    assertThat(migration.finishMeasurement("adoption")).as("elections").isLessThanOrEqualTo(2);
    assertThat(source.uids()).doesNotContainAnyElementsOf(pods);
    assertThat(migration.zk().podFingerprints()).allMatch(life -> life.endsWith(" 0 restarts"));
    source.awaitNamesLeadTo(TARGET_VERSION, true);

    migration.startMeasurement();
    migration.adoptWithInterruption("rollback %s %s".formatted(name, rollbackOptions));
    assertThat(migration.finishMeasurement("rollback")).as("elections").isLessThanOrEqualTo(2);
    source.awaitNamesLeadTo(TARGET_VERSION, false);
    assertThat(
            source.kubectl(
                "get",
                "all,pvc,configmap,secret,pdb",
                "-l",
                "zookeeper.quorate.dev/cluster",
                "-o",
                "name"))
        .isBlank();

    migration.adopt("start " + name);
    finishAndReapplyOldRelease();
    if (source.replicas() == 1) {
      migration.zk().patchSpec("{\"replicas\": 3}");
      migration.zk().awaitReady();
      assertThat(migration.zk().followers()).hasSize(2);
    }
    assertThat(source.pvcAndServiceUids()).containsAll(identities);
    migration.assertGuaranteesKept();
  }

  /** Migrates to new members, with a rollback from just before the last step. */
  void migrateToNewMembers(String prepareOptions) throws Exception {
    var source = migration.source();
    prepare(prepareOptions);

    migration.startMeasurement();
    migration.adoptWithInterruption("start " + migration.sourceAndTarget());
    migration.adoptWithInterruption("cutover --keep-last " + migration.target());
    assertThat(migration.finishMeasurement("all but the last server"))
        .as("elections")
        .isLessThanOrEqualTo(2);

    migration.startMeasurement();
    migration.adoptWithInterruption("rollback " + migration.target());
    migration.finishMeasurement("rollback");
    source.awaitNamesLeadTo(TARGET_VERSION, false);

    migration.startMeasurement();
    migration.adopt("cutover " + migration.target());
    migration.finishMeasurement("cutover");
    finishAndReapplyOldRelease();
    assertThat(source.pods()).isEmpty();
    migration.assertGuaranteesKept();
  }

  /** Prepares the source, and adds the NetworkPolicies that the check asks for. */
  void prepare(String options) throws IOException {
    var source = migration.source();
    assertThat(migration.runAdoptCheck(migration.sourceAndTarget()))
        .contains("cannot be migrated to new members yet", "kubectl zk adopt prepare");
    migration.startMeasurement();
    migration.adoptWithInterruption(
        "prepare %s -n %s %s".formatted(source.name(), source.namespace(), options));
    migration.finishMeasurement("preparation");
    migration.runScript(
        """
        kubectl zk adopt check %s | sed -n '/^NetworkPolicies to add/,/^$/p' | tail -n +2 >policies.yaml
        [ ! -s policies.yaml ] || kubectl apply -f policies.yaml
        """
            .formatted(migration.sourceAndTarget()));
  }

  /** Whatever the old release does afterwards, no member restarts and all names keep working. */
  void finishAndReapplyOldRelease() throws IOException {
    var source = migration.source();
    String releases = "%s list -q -n %s | grep -v operator".formatted(HELM, source.namespace());
    migration.runScript(
        "for r in $(%s); do %s get manifest $r -n %s; done >old.yaml"
            .formatted(releases, HELM, source.namespace()));
    migration.zk().turnMemberTlsOff();
    var members = migration.zk().podFingerprints();
    var identities = source.pvcAndServiceUids();
    String output = migration.adopt("finish " + migration.target());
    migration.adopt("finish " + migration.target());

    if (migration.tryScript(releases).exitCode() == 0) {
      assertThat(migration.tryScript(migration.installCommand()).text())
          .contains("cannot be imported into the current release");
      var values = Pattern.compile("(?s)add these values:\\R\\R(.*?\\R)\\R").matcher(output);
      if (values.find()) {
        migration.runScript(
            "cat >values.yaml <<'END'\n%sEND\n%s -f values.yaml"
                .formatted(values.group(1), migration.installCommand()));
      }
      // Argo CD applies the rendered manifests, whoever owns the objects.
      assertThat(
              migration
                  .tryScript(
                      "kubectl apply --server-side --force-conflicts -n %s -f old.yaml"
                          .formatted(source.namespace()))
                  .text())
          .contains("was migrated to Quorate", "updates to statefulset spec");
      migration.runScript("%s uninstall -n %s $(%s)".formatted(HELM, source.namespace(), releases));
    } else if (!source
        .installed()
        .getSpec()
        .getTemplate()
        .getMetadata()
        .getLabels()
        .containsValue("ZookeeperMember")) {
      assertThat(migration.tryScript(migration.installCommand()).exitCode()).isNotZero();
    }
    migration.zk().awaitReady();
    source.awaitNamesLeadTo(TARGET_VERSION, true);
    assertThat(migration.zk().podFingerprints()).isEqualTo(members);
    assertThat(source.pvcAndServiceUids()).containsAll(identities);
  }
}

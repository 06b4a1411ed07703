package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestEnvironment;
import java.io.IOException;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates hand-written StatefulSets with only the commands that {@code adopt check} prints. */
@Tag("migration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HandWrittenSourceE2E {
  private static final Pattern REMEDY = Pattern.compile("kubectl zk adopt prepare old -n \\S*\\w");

  /** With these variables, the servers keep their short names in a dynamic configuration. */
  private static final String PREPARED =
      """
      env:
                  - {name: ZOO_CFG_EXTRA, value: reconfigEnabled=true}
                  - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,conf,mntr"}
      """;

  private TestEnvironment env;

  @BeforeAll
  void install() {
    env = TestEnvironment.inNamespace("e2e-hand-written");
  }

  @AfterAll
  void cleanUp() {
    if (env != null) {
      env.close();
    }
  }

  private MigrationFixture start(String file, UnaryOperator<String> edit, TestReporter reporter)
      throws Exception {
    return new MigrationFixture(
        env.cluster(), SourceInstallation.handWritten(file, "old", edit), "zk", false, reporter);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shortHostNamesAreQualified(boolean isPrepared, TestReporter reporter) throws Exception {
    try (var migration =
        start(
            "short-names",
            yaml -> isPrepared ? yaml.replace("env:\n", PREPARED) : yaml,
            reporter)) {
      String advice = migration.runAdoptCheck("old");
      assertThat(advice)
          .containsSubsequence("Only one server at a time", "/datalog", "cannot resolve");
      assertThat(advice.contains("two rolling restarts")).as(advice).isEqualTo(isPrepared);

      migration.startMeasurement();
      try (var _ =
          new SlowlyTerminatingPod(env.cluster(), migration.source().namespace(), "old-0")) {
        migration.runScript(
            REMEDY.matcher(advice).results().map(MatchResult::group).findFirst().orElseThrow());
      }
      migration.finishMeasurement("preparation");
      assertThat(migration.source().exec(0, "cat /conf/zoo.cfg")).contains("snapshotSizeFactor=-1");
      followNextSteps(migration, "can be migrated to new members");

      migration.zk().awaitReady();
      assertThat(migration.source().pods()).isEmpty();
      migration.assertGuaranteesKept();
    }
  }

  @Test
  void transactionLogOnNoVolumeIsCopiedFromTheRunningServer(TestReporter reporter)
      throws Exception {
    try (var migration = start("log-without-volume", UnaryOperator.identity(), reporter)) {
      var source = migration.source();
      var pods = source.uids();
      migration
          .zk()
          .apply(
              """
              apiVersion: zookeeper.quorate.dev/v1beta1
              kind: ZookeeperCluster
              metadata: {name: old}
              spec: {replicas: 1, adopt: {from: StatefulSet}, storage: {data: {size: 1Gi}}}
              """);
      new EnsembleOnCluster(env.cluster(), source.namespace(), "old")
          .awaitMessage("Ready", "/datalog", "on no volume");
      source.kubectl("delete", "zkc", "old", "--cascade=foreground");
      assertThat(migration.runAdoptCheck("old")).contains("source? No. The directory /datalog");

      migration.stopClients();
      followNextSteps(migration, "must be migrated offline");

      assertThat(source.uids()).isEqualTo(pods);
      source.kubectl("delete", "statefulset", "old", "--cascade=foreground");
      assertThat(migration.zk().followers()).hasSize(2);
      migration.assertAllDataHasArrived();
    }
  }

  /** Runs each command under "Next steps". */
  private static void followNextSteps(MigrationFixture migration, String verdict)
      throws IOException {
    String screen = migration.tryScript("kubectl zk adopt check old").text();
    assertThat(screen).contains(verdict);
    var commands =
        screen
            .lines()
            .dropWhile(line -> !line.startsWith("Next steps"))
            .filter(line -> line.startsWith("       kubectl "))
            .toList();
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      migration.runScript(command);
    }
  }
}

package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.rule.OfficialImageRules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a user who sets a variable or file of the official image's entrypoint is told which
 * spec field to use.
 */
class OfficialImageRulesTest {

  @ParameterizedTest
  @CsvSource({
    "ZOO_CFG_EXTRA, spec.config",
    "ZOO_TICK_TIME, spec.config.tickTime",
    "ZOO_INIT_LIMIT, spec.config.initLimit",
    "ZOO_SYNC_LIMIT, spec.config.syncLimit",
    "ZOO_MAX_CLIENT_CNXNS, spec.config.maxClientCnxns",
    "ZOO_AUTOPURGE_PURGEINTERVAL, spec.config.autopurge.purgeInterval",
    "ZOO_AUTOPURGE_SNAPRETAINCOUNT, spec.config.autopurge.snapRetainCount",
    "ZOO_4LW_COMMANDS_WHITELIST, spec.config.4lw.commands.whitelist",
    "ZOO_STANDALONE_ENABLED, spec.replicas or spec.observers",
    "ZOO_SERVERS, spec.replicas",
    "ZOO_DATA_DIR, spec.storage",
    "ZOO_DATA_LOG_DIR, spec.storage",
    "ZOO_LOG4J_PROP, spec.logging",
    "ZK_SERVER_HEAP, spec.jvm.heap",
    "JVMFLAGS, spec.jvm.options",
    "ZOOKEEPER_TICK_TIME, spec.config.tickTime"
  })
  void remedyForAnEnvVarNamesTheEquivalentSpecField(String variable, String field) {
    assertThat(remedyFor(variable)).isEqualTo("remove it and set " + field);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZOO_MY_ID", "ZOO_ADMINSERVER_ENABLED", "ZOOKEEPER_CLIENT_PORT", "PATH"})
  void remedyForAnOperatorManagedEnvVarIsToRemoveIt(String variable) {
    assertThat(remedyFor(variable)).isEqualTo("remove it");
  }

  private static String remedyFor(String variable) {
    return OfficialImageRules.remedyForEnvVar(
        variable, ValidationTables.fromClasspath().configKeys());
  }

  @ParameterizedTest
  @CsvSource({
    "/conf/zoo.cfg, spec.config",
    "/conf/logback.xml, spec.logging",
    "/conf/java.env, spec.jvm",
    "/apache-zookeeper-3.9.5-bin/conf/log4j.properties, spec.logging",
    "/conf/, 'spec.config, spec.logging or spec.jvm'"
  })
  void warningForAMountedConfigFileNamesTheEquivalentSpecField(String path, String field) {
    assertThat(warningsForMount(path, ""))
        .singleElement()
        .asString()
        .endsWith("remove this mount and set " + field);
  }

  @Test
  void mountThatAJvmOptionMayUseCausesNoWarning() {
    assertThat(warningsForMount("/conf/jaas.conf", "")).isEmpty();
    assertThat(warningsForMount("/conf", "-Djava.security.auth.login.config=/conf/jaas.conf"))
        .isEmpty();
  }

  private static List<String> warningsForMount(String path, String option) {
    return ValidationFixture.warnings(
        """
        jvm: {options: [%s]}
        pod:
          template:
            spec:
              containers:
                - {name: zookeeper, volumeMounts: [{name: files, mountPath: %s}]}
                - {name: sidecar, volumeMounts: [{name: files, mountPath: /conf/zoo.cfg}]}
              volumes: [{name: files, configMap: {name: files}}]
        """
                .formatted(option, path)
            + ValidationFixture.STORAGE);
  }
}

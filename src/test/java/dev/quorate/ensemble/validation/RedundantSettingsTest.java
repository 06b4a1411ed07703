package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.STORAGE;
import static dev.quorate.ensemble.validation.ValidationFixture.validEnsemble;
import static dev.quorate.ensemble.validation.ValidationFixture.violations;
import static dev.quorate.ensemble.validation.ValidationFixture.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.RenderedSettings;
import dev.quorate.ensemble.desired.config.SystemProperties;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.desired.pod.JvmFlags;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ValidationTables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a setting which repeats the operator's value or ZooKeeper's default is no error. */
class RedundantSettingsTest {
  private static final ConfigKeys KEYS = ValidationTables.fromClasspath().configKeys();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicas: 3",
        "version: 3.8.6\ntls: {clients: Accepted}",
        "version: 3.10.0\ntls: {clients: Required, metrics: Required}",
        "sasl: {clients: Required}",
        "tls: {clients: Accepted}\nsasl: {clients: Required}",
        "version: 3.9.7\nsasl: {clients: Accepted, kerberos: {principal: zookeeper/zk@EXAMPLE.COM, secretName: zk}}"
      })
  void everyKeyAndJvmOptionThatTheOperatorWritesIsAccepted(String features) {
    String spec = features + STORAGE + "\n";
    var ensemble = validEnsemble(spec);
    var settings = RenderedSettings.of(ensemble);

    assertThat(settings)
        .isNotEmpty()
        .allSatisfy((key, value) -> {
          assertThat(RenderedSettings.of(validEnsemble(spec + config(key, value))))
              .isEqualTo(settings);
          assertThat(violations(spec + option("-Dzookeeper." + key + "=" + value.replace(" ", ""))))
              .isEmpty();
        });
    assertThat(JvmFlags.of(ensemble).split(" ", -1))
        .allSatisfy(flag -> assertThat(violations(spec + option(flag))).isEmpty());
  }

  @Test
  void everyDefaultIsAcceptedAsAKeyAndAsAJvmOption() {
    for (String key : KEYS.knownKeys()) {
      String property = SystemProperties.isUnprefixedProperty(key) ? key : "zookeeper." + key;
      for (String value : KEYS.defaultsOf(key)) {
        assertThat(violations(config(key, value) + STORAGE)).isEmpty();
        assertThat(violations(option("-D" + property + "=" + value) + STORAGE)).isEmpty();
      }
    }
  }

  @Test
  void tableOfDefaultsAgreesWithTheOperator() {
    var ensemble = validEnsemble(STORAGE);
    var defaults = ZooCfg.userSettingsWithDefaults(ensemble);
    defaults.putAll(SystemProperties.of(ensemble));
    defaults.keySet().retainAll(KEYS.knownKeys());

    assertThat(defaults)
        .allSatisfy((key, value) -> assertThat(KEYS.defaultsOf(key)).startsWith(value));
    assertThat(KEYS.knownKeys()).containsAll(KEYS.defaults().keySet());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "config: {skipACL: 'no', reconfigEnabled: true, clientPort: 2181, dataDir: /data/}",
        "config: {skipACL: false, standaloneEnabled: 'False'}",
        "config: {minSessionTimeout: -1, maxSessionTimeout: -1, snapshot.compression.method: ''}",
        "jvm: {options: [-Dfile.encoding=UTF-8, -Dfile.encoding=utf8]}"
      })
  void settingThatChangesNothingGivesTheSameEnsembleWithoutAWarning(String setting) {
    assertThat(validEnsemble(setting + STORAGE)).isEqualTo(validEnsemble(STORAGE));
    assertThat(warnings(setting + STORAGE)).isEqualTo(warnings(STORAGE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "config: {reconfigEnabled: false}",
        "config: {db.autocreate: true}",
        "config: {sslQuorum: false}",
        "config: {ssl.clientAuth: need}",
        "config: {autopurge.snapRetainCount: 2}",
        "config: {zookeeper.forceSync: true}",
        "jvm: {options: [-Djute.maxbuffer=0xfffff]}",
        "jvm: {options: [-Xmx614M]}"
      })
  void ignoredSettingThatMayDifferFromTheMembersValueCausesAWarning(String setting) {
    assertThat(validEnsemble(setting + STORAGE)).isEqualTo(validEnsemble(STORAGE));
    assertThat(warnings(setting + STORAGE)).hasSize(warnings(STORAGE).size() + 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "config: {skipACL: 'yes'}",
        "config: {sslQuorum: true}",
        "config: {enforce.auth.enabled: true}\ntls: {clients: Accepted}",
        "config: {clientPort: 21810}",
        "config: {minSessionTimeout: -2}",
        "jvm: {options: [-Dzookeeper.forceSync=no]}",
        "jvm: {options: [-Djute.maxbuffer=4194304]}",
        "jvm: {heap: 1Gi, options: [-Xmx2g]}"
      })
  void settingThatAsksForSomethingElseIsStillRejected(String setting) {
    assertThat(violations(setting + STORAGE)).hasSize(1);
  }

  @Test
  void jvmOptionMayRepeatAnotherField() {
    var spec =
        "config: {jute.maxbuffer: '0x400000'}\njvm: {heap: 1Gi, options: [-Xms1g, -Xmx1048576k, -Djute.maxbuffer=4194304]}";

    assertThat(validEnsemble(spec + STORAGE).jvm().options()).isEmpty();
  }

  @Test
  void otherNotationOfAValueGivesTheSameEnsemble() {
    assertThat(
            validEnsemble("config: {tcpKeepAlive: 'True', autopurge.purgeInterval: -1}" + STORAGE))
        .isEqualTo(
            validEnsemble("config: {tcpKeepAlive: true, autopurge.purgeInterval: 0}" + STORAGE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "stat, *"})
  void asteriskEnablesAllAllowedCommandsAndNamesTheOthers(String value) {
    String key = "4lw.commands.whitelist";
    String spec = config(key, value) + STORAGE;

    assertThat(validEnsemble(spec).config())
        .containsEntry(key, String.join(",", KEYS.wordLists().get(key)));
    assertThat(warnings(spec))
        .anySatisfy(
            warning -> assertThat(warning).contains("crst", "srst", "stmk", "wchc", "wchp"));
  }

  private static String config(String key, String value) {
    return "config: {%s: '%s'}".formatted(key, value);
  }

  private static String option(String option) {
    return "jvm: {options: ['%s']}".formatted(option);
  }
}

package dev.quorate.ensemble.desired.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.pod.JvmFlags;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZooCfgTest {
  private static final String WHITELIST_KEY = "4lw.commands.whitelist";

  @Test
  void userFourLetterWordCommandsAreAddedToTheRequiredOnes() {
    assertThat(lines(Ensembles.of(3).config(WHITELIST_KEY, "stat,envi , mntr")))
        .contains(WHITELIST_KEY + "=conf, envi, hash, isro, mntr, ruok, srvr, stat");
    assertThat(lines(Ensembles.of(3)))
        .as("another list would restart every member")
        .contains(WHITELIST_KEY + "=conf, hash, isro, mntr, ruok, srvr");
  }

  @Test
  void userSettingOverridesADefault() {
    assertThat(lines(Ensembles.of(3).config("tickTime", "3000")))
        .contains("tickTime=3000")
        .doesNotContain("tickTime=2000");
  }

  @Test
  void userSettingWithoutADefaultIsAdded() {
    assertThat(lines(Ensembles.of(3).config("snapCount", "5000"))).contains("snapCount=5000");
  }

  @ParameterizedTest
  @CsvSource({", 100", "2, 100", "1000m, 100", "999m, 200", "0.25, 200"})
  void followersRetryForLongerIfACpuLimitThrottlesTheLeader(String cpuLimit, int delayMillis) {
    var resources = new ResourceRequirementsBuilder();
    if (cpuLimit != null) {
      resources.addToLimits("cpu", new Quantity(cpuLimit));
    }

    assertThat(lines(Ensembles.of(3).pod(pod -> pod.resources(resources.build()))))
        .contains("leaderConnectDelayDuringRetryMs=" + delayMillis);
  }

  /** This includes retrying indefinitely, instead of three times, to bind the election port. */
  @Test
  void userCannotOverrideManagedSettings() {
    var ensemble = Ensembles.of(3);
    ZooCfg.managedSettings().keySet().stream()
        .filter(key -> !key.equals(WHITELIST_KEY))
        .forEach(key -> ensemble.config(key, "the user's"));

    assertThat(ZooCfg.of(ensemble.build(), Security.NONE))
        .isEqualTo(ZooCfg.of(Ensembles.three(), Security.NONE));
  }

  @Test
  void validationRejectsManagedKeys() {
    var keys = ValidationTables.fromClasspath().configKeys();

    assertThat(ZooCfg.managedSettings().keySet())
        .filteredOn(key -> keys.refused().stream().noneMatch(forbidden -> matches(forbidden, key)))
        .as("owned keys that a user may set; of forceSync only the harmless value")
        .containsExactly(WHITELIST_KEY, "forceSync");
  }

  private static boolean matches(ConfigKeys.ForbiddenKeys forbidden, String key) {
    return forbidden.keys().contains(key)
        || forbidden.prefixes().stream().anyMatch(key::startsWith);
  }

  @Test
  void versionSpecificDefaultsApplyFromTheirVersionOn() {
    assertThat(lines(Ensembles.of(3).version("3.8.6"))).noneMatch(l -> l.contains(".snapshot.en"));
    assertThat(lines(Ensembles.of(3).version("3.9.5"))).contains("admin.snapshot.enabled=false");
    assertThat(lines(Ensembles.of(3).version("3.10.0"))).contains("admin.snapshot.enabled=false");
  }

  /**
   * No certificate contains the address that a member connects from. The setting restarts members
   * only in versions that verify host names, because no member could join them otherwise.
   */
  @ParameterizedTest
  @CsvSource({
    "3.8.5, ssl.quorum.hostnameVerification, false",
    "3.8.7, ssl.quorum.hostnameVerification, true",
    "3.9.5, ssl.quorum.clientHostnameVerification, false",
    "3.9.6, ssl.quorum.clientHostnameVerification, true",
    "3.10.0, ssl.quorum.clientHostnameVerification, true"
  })
  void hostnameVerificationOfConnectingMembersIsDisabled(
      String version, String key, boolean inRevision) {
    var ensemble = Ensembles.of(3).tls(true).version(version).build();

    var security = Topologies.formed(ensemble).security();

    assertThat(ZooCfg.of(ensemble, security)).contains(key + "=false");
    assertThat(FrozenRevisionInputs.zooCfg(ensemble, security).contains(key)).isEqualTo(inRevision);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1Gi", "3999Mi", "4G"})
  void smallVolumeGetsSmallerLogFilesAndEarlierSnapshots(String size) {
    assertThat(lines(Ensembles.of(3).storage(Ensembles.persistent(size))))
        .contains("preAllocSize=16384", "snapSizeLimitInKb=102400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4Gi", "1Ti"})
  void largeVolumeKeepsTheZooKeeperDefaults(String size) {
    assertThat(
            ZooCfg.of(Ensembles.of(3).storage(Ensembles.persistent(size)).build(), Security.NONE))
        .doesNotContain("preAllocSize", "snapSizeLimitInKb");
  }

  @Test
  void zooCfgOmitsTheKeysThatTheStartScriptAdds() {
    assertThat(ZooCfg.of(Ensembles.three(), Security.NONE))
        .doesNotContain(
            "dataDir",
            "dataLogDir",
            "dynamicConfigFile",
            "serverAddress",
            "httpHost",
            "superDigest",
            "server.");
  }

  @Test
  void everyUnprefixedSystemPropertyIsKnownToValidation() {
    var known = ValidationTables.fromClasspath().configKeys();
    var plain = new TreeSet<String>(known.integers().keySet());
    plain.addAll(known.booleans());
    plain.addAll(known.texts());

    assertThat(plain).containsAll(SystemProperties.WITHOUT_PREFIX);
  }

  @Test
  void unprefixedPropertyIsPassedOnTheCommandLine() {
    var ensemble = Ensembles.of(3).config("jute.maxbuffer", "4194304").build();

    assertThat(ZooCfg.of(ensemble, Security.NONE)).doesNotContain("jute.maxbuffer=");
    assertThat(JvmFlags.of(ensemble)).contains("-Djute.maxbuffer=4194304");
  }

  @ParameterizedTest
  @CsvSource({"1048575, 67108864", "8388608, 67108864", "134217728, 134217728"})
  void extraRecordSizeIsSetWithoutChangingTheRevision(String request, String extra) {
    var ensemble = Ensembles.of(3).config("jute.maxbuffer", request).build();

    assertThat(ZooCfg.of(ensemble, Security.NONE).lines())
        .contains("jute.maxbuffer.extrasize=" + extra);
    assertThat(FrozenRevisionInputs.zooCfg(ensemble, Security.NONE)).doesNotContain("extrasize");
  }

  @Test
  void validationKnowsEveryAcceptedKeyThatTlsOverrides() {
    var keys = ValidationTables.fromClasspath().configKeys();
    var set =
        TlsConfig.of(Ensembles.three(), Topologies.security(TlsStage.REQUIRED, AuthStage.NONE));
    set.keySet().retainAll(keys.knownKeys());

    assertThat(keys.setByTls()).isEqualTo(set);
  }

  private static String[] lines(Ensembles ensemble) {
    return ZooCfg.of(ensemble.build(), Security.NONE).split("\n");
  }
}

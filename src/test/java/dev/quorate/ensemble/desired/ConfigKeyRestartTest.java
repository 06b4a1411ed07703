package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.Bounds;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that every zoo.cfg key that a user may set reaches the servers through a rolling restart.
 */
class ConfigKeyRestartTest {
  private static final ConfigKeys KEYS = ValidationTables.fromClasspath().configKeys();
  private static final String IGNORED_BY_FIRST_RELEASE = "jute.maxbuffer.extrasize";

  static Stream<Arguments> everyKey() {
    Map<String, String[]> values = new TreeMap<>();
    KEYS.integers().forEach((key, bounds) -> values.put(key, numbers(bounds)));
    KEYS.fractions().forEach(key -> values.put(key, new String[] {"0.1", "0.2"}));
    KEYS.booleans().forEach(key -> values.put(key, new String[] {"true", "false"}));
    KEYS.texts().forEach(key -> values.put(key, new String[] {"one", "two"}));
    values.keySet().removeAll(ZooCfg.managedSettings().keySet());
    values.remove(IGNORED_BY_FIRST_RELEASE);
    return values.entrySet().stream()
        .map(entry -> Arguments.of(entry.getKey(), entry.getValue()[0], entry.getValue()[1]));
  }

  private static String[] numbers(Bounds bounds) {
    long first = Math.clamp(6, bounds.min(), bounds.max());
    return new String[] {Long.toString(first), Long.toString(first + 1)};
  }

  @ParameterizedTest
  @CsvSource({"10, 30", "300, 30", "860, 86"})
  void longInitLimitExtendsTheStartupProbe(String initLimit, int attempts) {
    var pod =
        desired(Ensembles.of(3).config("initLimit", initLimit)).voters().getSpec().getTemplate();

    assertThat(pod.getSpec().getContainers().getFirst().getStartupProbe().getFailureThreshold())
        .isEqualTo(attempts);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("everyKey")
  void changingAKeyChangesTheRevisionAndReachesTheServer(String key, String one, String other) {
    var original = desired(Ensembles.of(3).config(key, one));
    var changed = desired(Ensembles.of(3).config(key, other));

    assertThat(original.revisions().voters()).isNotEqualTo(changed.revisions().voters());
    assertThat(isPassedToServer(original, key, one)).isTrue();
    assertThat(isPassedToServer(changed, key, other)).isTrue();
    assertThat(isPassedToServer(changed, key, one)).isFalse();
  }

  /**
   * Otherwise an operator upgrade would restart the ensembles that set this key when it had no
   * effect.
   */
  @Test
  void keyThatTheFirstReleaseIgnoredDoesNotChangeTheRevision() {
    var original = desired(Ensembles.of(3).config(IGNORED_BY_FIRST_RELEASE, "2000000"));

    assertThat(isPassedToServer(original, IGNORED_BY_FIRST_RELEASE, "2000000")).isTrue();
    assertThat(original.revisions()).isEqualTo(desired(Ensembles.of(3)).revisions());
  }

  /** Its only accepted value is the one that the operator writes anyway. */
  @Test
  void forceSyncIsTheOnlyManagedKeyThatUsersMaySpecify() {
    assertThat(ZooCfg.managedSettings().keySet())
        .filteredOn(key ->
            KEYS.integers().containsKey(key)
                || KEYS.booleans().contains(key)
                || KEYS.texts().contains(key))
        .containsExactly("forceSync");
    assertThat(desired(Ensembles.of(3).config("forceSync", "yes")))
        .isEqualTo(desired(Ensembles.of(3)));
  }

  /**
   * Returns whether the setting is in zoo.cfg, or on the command line if ZooKeeper does not read it
   * from zoo.cfg.
   */
  private static boolean isPassedToServer(DesiredResources desired, String key, String value) {
    var line = "%s=%s".formatted(key, value);
    var container = desired.voters().getSpec().getTemplate().getSpec().getContainers().getFirst();
    return desired.configuration().getData().get("zoo.cfg").lines().anyMatch(line::equals)
        || container.getEnv().stream()
            .filter(env -> env.getName().equals("SERVER_JVMFLAGS"))
            .flatMap(env -> Stream.of(env.getValue().split(" ")))
            .anyMatch(("-D" + line)::equals);
  }

  private static DesiredResources desired(Ensembles ensembles) {
    Ensemble ensemble = ensembles.build();
    return Renderings.of(ensemble, Topologies.formed(ensemble), DesiredResourcesCase.SCRIPTS);
  }
}

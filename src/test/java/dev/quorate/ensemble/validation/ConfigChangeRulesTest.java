package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.AppliedConfig.Settings;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigChangeRulesTest {
  private static final String VERSION = "3.9.7";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | digest.enabled: false | add serializeLastProcessedZxid.enabled: false",
        "digest.enabled: false | '' | keep digest.enabled: false",
        "digest.enabled: false | digest.enabled: true | keep digest.enabled: false",
        "digest.enabled: false, serializeLastProcessedZxid.enabled: false | digest.enabled: false | add serializeLast",
        "'' | closeSessionTxn.enabled: false | remove the key",
        "closeSessionTxn.enabled: false | '' | keep closeSessionTxn.enabled: false",
        "jute.maxbuffer: 104857600 | '' | set jute.maxbuffer.extrasize to 104858624",
        "jute.maxbuffer.extrasize: 67108864 | jute.maxbuffer.extrasize: 2000000 | extrasize to 67108864",
        "'' | localSessionsEnabled: true | together with spec.stopped: true",
        "'' | tickTime: 200 | raise syncLimit",
      })
  void unsafeChangeIsRejectedAlthoughBothConfigsAreValid(String from, String to, String remedy) {
    assertThat(violationMessage(validate(spec(to), 3, settings(from)))).contains(remedy);

    assertThat(violationMessage(validate(spec(to), 0))).as("a new ensemble").isEmpty();
    assertThat(violationMessage(validate(spec(to), 3, settings(to))))
        .as("already applied")
        .isEmpty();
    assertThat(violationMessage(validate(spec(from), 3, settings(from), settings(to))))
        .as("undoing an unfinished change")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | digest.enabled: true, closeSessionTxn.enabled: true, localSessionsEnabled: false",
        "'' | digest.enabled: false, serializeLastProcessedZxid.enabled: false",
        "'' | serializeLastProcessedZxid.enabled: false",
        "serializeLastProcessedZxid.enabled: false | ''",
        "digest.enabled: false | digest.enabled: false, serializeLastProcessedZxid.enabled: false",
        "jute.maxbuffer: 8388608 | ''",
        "jute.maxbuffer: 8388608, jute.maxbuffer.extrasize: 67108864 | ''",
        "jute.maxbuffer: 104857600 | jute.maxbuffer.extrasize: 104858624",
        "'' | jute.maxbuffer.extrasize: 1024",
        "localSessionsEnabled: true | ''",
        "'' | tickTime: 200, syncLimit: 10",
        "'' | snapshot.compression.method: gz",
      })
  void safeChangeIsAccepted(String from, String to) {
    assertThat(violationMessage(validate(spec(to), 3, settings(from)))).isEmpty();
  }

  @Test
  void digestsCanBeDisabledIn38ButTheUpgradeNeedsTheSecondKey() {
    String off = "digest.enabled: false";
    var in38 = spec(off).replace(VERSION, "3.8.7");

    assertThat(violationMessage(validate(in38, 3, settings("", "3.8.7")))).isEmpty();
    assertThat(violationMessage(validate(spec(off), 3, settings(off, "3.8.7"))))
        .contains("add serializeLastProcessedZxid.enabled: false");
  }

  @Test
  void changeThatBreaksARollingRestartIsAcceptedWithoutOne() {
    String spec = spec("localSessionsEnabled: true, tickTime: 200");

    assertThat(violationMessage(validate(spec + "\nstopped: true", 3, settings("")))).isEmpty();
    assertThat(violationMessage(validate(spec, 0, settings("")))).isEmpty();
    assertThat(violationMessage(validate(spec, 1, settings("")))).isEmpty();
  }

  @Test
  void digestChangeIsAcceptedWithEphemeralStorage() {
    String spec =
        "config: {digest.enabled: false}\nstorage: {type: Ephemeral, acknowledgeDataLoss: true}";

    assertThat(violationMessage(validate(spec, 3, settings("")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "extendedTypesEnabled: true | '' | extendedTypesEnabled",
        "extendedTypesEnabled: true | extendedTypesEnabled: true, emulate353TTLNodes: true | emulate353TTLNodes",
        "digest.enabled: false, serializeLastProcessedZxid.enabled: false | '' | digest.enabled",
      })
  void potentiallyHarmfulChangeCausesAWarning(String from, String to, String key) {
    var valid = (ValidationResult.Valid) validate(spec(to), 3, settings(from));

    assertThat(valid.warnings())
        .extracting(SpecWarning::field)
        .containsExactly("spec.config." + key);
  }

  private static String spec(String config) {
    return "version: %s\nconfig: {%s}".formatted(VERSION, config) + ValidationFixture.STORAGE;
  }

  private static Settings settings(String config) {
    return settings(config, VERSION);
  }

  private static Settings settings(String config, String version) {
    return new Settings(
        Stream.of(config.split(", ", -1))
            .filter(entry -> !entry.isEmpty())
            .map(entry -> entry.split(": ", 2))
            .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1])),
        ZooKeeperVersion.parse(version).orElseThrow());
  }

  private static ValidationResult validate(String spec, int pods, Settings... applied) {
    return ValidationFixture.VALIDATOR.validate(
        ValidationFixture.cluster(spec),
        new ValidationContext(
            OperatorDefaults.builtIn(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            UsersByAuthMethod.NONE,
            Optional.empty(),
            _ -> Optional.empty(),
            new AppliedConfig(List.of(applied), pods),
            Optional.empty()));
  }

  private static String violationMessage(ValidationResult validationResult) {
    return validationResult instanceof ValidationResult.Invalid invalid ? invalid.message() : "";
  }
}

package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.validEnsemble;
import static dev.quorate.ensemble.validation.ValidationFixture.violations;
import static dev.quorate.ensemble.validation.ValidationFixture.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the validation of zoo.cfg values. {@code ConfigBoundsIT} checks how real servers handle
 * such values.
 */
class ConfigValueRulesTest {

  private static String spec(String config) {
    return "config: {" + config + "}" + ValidationFixture.STORAGE;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "leader.maxConcurrentSnapSyncs: \"0\"",
        "leader.maxConcurrentDiffSyncs: \"0\"",
        "znode.container.checkIntervalMs: \"0\"",
        "commitProcessor.maxCommitBatchSize: \"0\"",
        "intBufferStartingSizeBytes: \"31\"",
        "nio.numSelectorThreads: \"0\"",
        "nio.sessionlessCnxnTimeout: \"0\"",
        "pathStats.slotCapacity: \"0\"",
        "messageTracker.BufferSize: \"0\"",
        "maxResponseCacheSize: \"-4\"",
        "cnxTimeout: \"-1\"",
        "snapSizeLimitInKb: \"0\"",
        "snapSizeLimitInKb: \"00\"",
        "flushDelay: \"30000\"",
        "connection_throttle_tokens: \"2\", connection_throttle_weight_enabled: \"true\"",
        "connection_throttle_drop_increase: \"much\"",
        "leaderServes: \"no\"",
        "maxCnxns: \"1\"",
      })
  void valuesThatBreakTheEnsembleAreRejected(String config) {
    assertThat(violations(spec(config))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "initLimit: \"30000\"",
        "connectToLearnerMasterLimit: \"0\"",
        "snapSizeLimitInKb: \"-1\"",
        "pathStats.delay: \"0\"",
        "request_throttle_stall_time: \"-1\"",
        "request_throttle_stall_time: \"-1\", request_throttle_max_requests: \"0\"",
        "flushDelay: \"20000\"",
        "connection_throttle_tokens: \"2\"",
        "leaderServes: \"yes\"",
        "connection_throttle_drop_increase: \"0.5\"",
      })
  void valuesThatTheEnsembleToleratesAreAccepted(String config) {
    assertThat(violations(spec(config))).isEmpty();
  }

  @Test
  void hexadecimalNumbersAreConvertedToDecimal() {
    var config = "jute.maxbuffer: \"0x9fffff\", snapCount: \"0X10\", syncLimit: \"05\"";
    assertThat(validEnsemble(spec(config)).config())
        .containsEntry("jute.maxbuffer", "10485759")
        .containsEntry("snapCount", "16")
        .containsEntry("syncLimit", "05");
    assertThat(violations(spec("snapCount: \"0x1\""))).hasSize(1);
  }

  /** Members would not start if their data has a larger znode. */
  @Test
  void loweringJuteMaxbufferCausesAWarning() {
    assertThat(firstWarningWithLargerRunningLimit("jute.maxbuffer: \"2000000\""))
        .contains("run with 4194304, and with the lower limit 2000000");
    assertThat(firstWarningWithLargerRunningLimit(""))
        .contains("run with 4194304, and with the lower limit 1048575");
    assertThat(firstWarningWithLargerRunningLimit("jute.maxbuffer: \"4194304\""))
        .contains("clients need the same value");
  }

  private static String firstWarningWithLargerRunningLimit(String config) {
    var validationContext =
        new ValidationContext(
            OperatorDefaults.builtIn(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.of(4_194_304),
            UsersByAuthMethod.NONE,
            Optional.empty(),
            _ -> Optional.empty(),
            AppliedConfig.NONE,
            Optional.empty());
    var validationResult =
        ValidationFixture.VALIDATOR.validate(
            ValidationFixture.cluster(spec(config)), validationContext);
    assertThat(validationResult).isInstanceOf(ValidationResult.Valid.class);
    return ((ValidationResult.Valid) validationResult).warnings().getFirst().message();
  }

  @Test
  void connectionLimitsThatCanLockOutTheOperatorCauseAWarning() {
    assertThat(warnings(spec("maxCnxns: \"2000\"")))
        .singleElement()
        .asString()
        .contains("spec.config.maxCnxns", "limit each client with maxClientCnxns");
    assertThat(warnings(spec("maxClientCnxns: \"2\""))).hasSize(1);
    assertThat(warnings(spec("maxClientCnxns: \"60\", maxCnxns: \"0\""))).isEmpty();
  }
}

package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Reason;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Simulates restores, recoveries, stops, replacements, observers, ephemeral storage, TLS and SASL
 * together, with a clock that advances, jumps and is skewed. To replay a failure, use {@code
 * -Dquorate.seed=N -Dquorate.schedules=1}.
 */
class AllFeaturesSimulationTest {
  private static final int DEFAULT_SCHEDULES = 250;
  private static final int SCHEDULES = Integer.getInteger("quorate.schedules", DEFAULT_SCHEDULES);
  private static final long FIRST_SEED = RandomSchedule.FIRST_SEED;

  /** The rules for features that the simulation does not have. Every other rule must be reached. */
  private static final Set<String> UNREACHED_RULES =
      Set.of(
          "AdoptionRule",
          "TemplateStorageClassRule",
          "PasswordRotationRule",
          "DataRepairRule",
          "MigrationRule",
          "OrphanedPodRule",
          "UnmanagedVoterRule",
          "AddressDriftRule",
          "VolumeExpansionRule",
          "QuarantineRule",
          "DivergenceGate.waitForRepair",
          "SpreadVotersRule",
          "SuperuserSecretRule",
          "CertificateRule",
          "AuthRule",
          "UnmanagedServerRule",
          "StorageClassMismatchRule",
          "CertificateRule.warnIfCaLost",
          "RestoreConflictCheck.warnIfRestoreSkipped");

  private final SimOperator simOperator = new SimOperator(Set.of());

  @Test
  @Tag("slow")
  void invariantsHoldAndTheEnsembleConvergesIfTheUserFollowsTheAdvice() {
    var failures =
        LongStream.range(FIRST_SEED, FIRST_SEED + SCHEDULES)
            .mapToObj(seed -> RandomSchedule.runAllFeatures(seed, simOperator))
            .flatMap(Optional::stream);

    assertThat(failures.findFirst()).isEmpty();
    var counts = simOperator.ruleCounts();
    LoggerFactory.getLogger(getClass())
        .info("{} schedules from seed {}; plans by rule: {}", SCHEDULES, FIRST_SEED, counts);
    if (SCHEDULES >= DEFAULT_SCHEDULES) {
      assertThat(counts.keySet())
          .filteredOn(rule -> counts.get(rule) == 0)
          .as("the rules that no schedule reaches")
          .isSubsetOf(UNREACHED_RULES);
      assertThat(simOperator.reasons())
          .as("the stages that the schedules reach")
          .contains(
              Reason.STOPPED,
              Reason.RECOVERING,
              Reason.RECOVERY_REFUSED,
              Reason.EPHEMERAL_DATA_LOST,
              Reason.FORMING,
              Reason.QUORUM_LOST,
              Reason.REPLACING_MEMBER,
              Reason.ADDING_MEMBER,
              Reason.REMOVING_MEMBER,
              Reason.CLIENTS_SETTLING);
    }
  }

  /** In this schedule, the data is lost during a recovery, and {@code spec.replicas} is lowered. */
  @Test
  void ephemeralEnsembleFormsAgainDespiteARecoveryRequest() {
    assertThat(RandomSchedule.runAllFeatures(4716, simOperator)).isEmpty();
  }

  @Test
  void majorityServesAndTheStatusNamesAVoterThatStaysBroken() {
    for (long seed = FIRST_SEED; seed <= FIRST_SEED + SCHEDULES / 10; seed++) {
      assertThat(new RandomSchedule(seed, simOperator).runWithBrokenVoter()).isEmpty();
    }
  }

  @Test
  void majorityServesAndTheStatusNamesAFollowerThatAPartitionKeepsOut() {
    for (long seed = FIRST_SEED; seed <= FIRST_SEED + SCHEDULES / 10; seed++) {
      assertThat(new RandomSchedule(seed, simOperator).runWithPartition()).isEmpty();
    }
  }
}

package dev.quorate.migration.pravega;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PravegaOperatorCheckTest {
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private JsonNode stored;

  private void writeAfter(int seconds, Consumer<PravegaStatus> change) {
    now = now.plusSeconds(seconds);
    var status = new PravegaStatus(stored, now);
    change.accept(status);
    stored = status.findUpdate().orElse(stored);
  }

  private Optional<Reason> checkAfter(int seconds) {
    List<ConditionValue> blockers = new ArrayList<>();
    writeAfter(
        seconds, status -> PravegaOperatorCheck.findBlocker(status, true).ifPresent(blockers::add));
    return blockers.stream().map(ConditionValue::reason).findFirst();
  }

  private void pravegaReconcilesAfter(int seconds) {
    writeAfter(seconds, status -> status.set(PravegaStatus.PODS_READY, true, "", ""));
  }

  @Test
  void operatorHasStoppedIfTheMarkerStaysForTheQuietPeriod() {
    pravegaReconcilesAfter(0);

    assertThat(checkAfter(3600)).contains(Reason.CHECKING_PRAVEGA_OPERATOR);
    assertThat(checkAfter(44)).contains(Reason.CHECKING_PRAVEGA_OPERATOR);
    assertThat(checkAfter(1)).isEmpty();
    assertThat(checkAfter(60)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 11, 29})
  void runningOperatorIsNeverTakenForStopped(int checkInterval) {
    for (int second = 0; second < 600; second++) {
      now = now.plusSeconds(1);
      if (second % 30 == 0) {
        pravegaReconcilesAfter(0);
      }
      if (second % checkInterval == 0) {
        assertThat(checkAfter(0)).as("second %d", second).isPresent();
      }
    }

    assertThat(checkAfter(10)).contains(Reason.PRAVEGA_OPERATOR_RUNNING);
    assertThat(checkAfter(45)).isEmpty();
  }

  @Test
  void operatorThatReturnsBlocksAgain() {
    checkAfter(0);
    assertThat(checkAfter(45)).isEmpty();

    pravegaReconcilesAfter(1);

    assertThat(checkAfter(60)).contains(Reason.PRAVEGA_OPERATOR_RUNNING);
    assertThat(checkAfter(44)).contains(Reason.PRAVEGA_OPERATOR_RUNNING);
  }

  /** During an upgrade, pravega's operator does not write PodsReady. */
  @ParameterizedTest
  @ValueSource(strings = {"Upgrading", "Error"})
  void quietPeriodStartsAgainAfterAnUpgrade(String condition) {
    checkAfter(0);
    writeAfter(1, status -> status.set(condition, true, "", ""));
    assertThat(checkAfter(600)).contains(Reason.ADOPTION_HELD);

    writeAfter(1, status -> status.set(condition, false, "", ""));

    assertThat(checkAfter(1)).contains(Reason.CHECKING_PRAVEGA_OPERATOR);
    assertThat(checkAfter(44)).contains(Reason.CHECKING_PRAVEGA_OPERATOR);
    assertThat(checkAfter(1)).isEmpty();
  }
}

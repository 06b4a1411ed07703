package dev.quorate.tenant.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.tenant.walk.NewZnodeAclUpdaterTest;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a subtree is walked again. */
class TreeWalkResultTest {
  private static final Instant END = Instant.parse("2026-12-21T12:00:00Z");
  private static final Duration DURATION = Duration.ofMinutes(4);

  /**
   * Otherwise a new password would wait for the duration of the last walk, and then for its own
   * walk.
   */
  @Test
  void changedDesiredStateStartsTheNextWalkWithoutDelay() {
    var result = result(1_000_000, DURATION);

    assertThat(result.earliestRetryTime()).isBeforeOrEqualTo(END);
    assertThat(result.markIncomplete().earliestRetryTime()).isEqualTo(END.plus(DURATION));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 10", "0, 120, 30", "0, 86400, 300", "1, 0, 300"})
  void newEmptySubtreeIsWalkedAgainSoon(int descendants, int ageSeconds, int pauseSeconds) {
    assertThat(result(descendants, Duration.ZERO).nextWalkTime(END.minusSeconds(ageSeconds)))
        .isEqualTo(END.plusSeconds(pauseSeconds));
  }

  @Test
  void conditionSaysWhenThereWasNothingToCheck() {
    assertThat(result(0, Duration.ZERO).protectedCondition().message()).contains("no children");
    assertThat(result(1, Duration.ZERO).protectedCondition().message())
        .doesNotContain("no children");
  }

  private static TreeWalkResult result(int descendants, Duration duration) {
    return new TreeWalkResult(
        NewZnodeAclUpdaterTest.target().tree(),
        new TreeMap<>(),
        descendants,
        TreeWalkResult.OpenZnodes.NONE,
        TreeWalkResult.OpenZnodes.NONE,
        new TreeWalkResult.Ungranted(
            UngrantedEntries.NONE, UngrantedEntries.NONE, RemainingAccess.NONE),
        false,
        true,
        END,
        duration);
  }
}

package dev.quorate.ensemble.planner.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.TlsStage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Restarts members one at a time in random order, while the target stage changes at random times.
 */
class NextTlsStageTest {
  private static final List<TlsStage> STAGES = List.of(TlsStage.values());
  private static final int MEMBERS = 5;
  private static final int RESTARTS = 200;

  private static boolean areCompatible(List<TlsStage> running) {
    return Collections.max(running).compareTo(Collections.min(running).next()) <= 0;
  }

  /**
   * Whether all members stay compatible when each restarted member gets the stage that was decided.
   */
  private static boolean staysCompatible(long seed, boolean naive) {
    var random = new Random(seed);
    var running = new ArrayList<>(Collections.nCopies(MEMBERS, TlsStage.PLAIN));
    var target = TlsStage.REQUIRED;
    for (int i = 0; i < RESTARTS; i++) {
      if (random.nextInt(15) == 0) {
        target = STAGES.get(random.nextInt(STAGES.size()));
      }
      running.set(
          random.nextInt(MEMBERS), naive ? target : NextTlsStage.stepTowards(target, running));
      if (!areCompatible(running)) {
        return false;
      }
    }
    return true;
  }

  @Test
  void noTwoMembersAreEverMoreThanOneStageApart() {
    for (long seed = 0; seed < 500; seed++) {
      assertThat(staysCompatible(seed, false)).as("seed %d", seed).isTrue();
      assertThat(staysCompatible(seed, true)).as("the target at once, seed %d", seed).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyTargetIsReached(TlsStage target) {
    for (var start : TlsStage.values()) {
      var running = new ArrayList<>(Collections.nCopies(MEMBERS, start));
      for (int restart = 0; restart < 3 * MEMBERS; restart++) {
        running.set(restart % MEMBERS, NextTlsStage.stepTowards(target, running));
      }
      assertThat(running).containsOnly(target);
    }
  }
}

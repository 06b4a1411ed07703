package dev.quorate.model.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreSourceTest {
  @Test
  void pointInTimeRecoveryDoesNotClaimToUseTheNewestBackup() {
    var until = Optional.of(Instant.parse("2026-12-20T09:14:00Z"));
    var source = new RestoreSource(JobImage.UNKNOWN, Optional.empty(), until, null);

    assertThat(source.displayName()).isEqualTo("the newest backup before 2026-12-20T09:14:00Z");
  }
}

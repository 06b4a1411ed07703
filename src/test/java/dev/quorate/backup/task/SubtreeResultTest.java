package dev.quorate.backup.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.job.TaskJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class SubtreeResultTest {
  /** JSON needs six bytes for each of these characters. */
  private static final String PATH = "/" + "$".repeat(190);

  @Test
  void resultFitsIntoATerminationMessage() {
    var result =
        new SubtreeResult(true, "done", 1, 0, 10, Collections.nCopies(10, PATH), Instant.EPOCH, "1")
            .shortened();
    assertThat(result.message()).isEqualTo("done");
    assertThat(result.conflictPaths()).hasSize(3);
    assertThat(
            TaskJson.write(SubtreeResult.of(false, PATH.repeat(5)))
                .getBytes(StandardCharsets.UTF_8))
        .hasSizeLessThanOrEqualTo(4096);
  }
}

package dev.quorate.migration.pravega;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.DataSize;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TakeoverCheckTest {
  @ParameterizedTest
  @CsvSource({"1000000, 500000000", "5000000, 1000", "500, 450000000"})
  void heapThatTheMessageRecommendsIsAccepted(long znodes, long bytes) {
    var size = new DataSize(znodes, bytes, 0);

    String message = TakeoverCheck.checkHeap(size, 614).orElseThrow().message();
    int recommended = Integer.parseInt(message.substring(message.lastIndexOf(' ') + 1));

    assertThat(message).contains("614 MiB", "ZK_SERVER_HEAP", "-Xmx");
    assertThat(TakeoverCheck.checkHeap(size, recommended)).isEmpty();
  }
}

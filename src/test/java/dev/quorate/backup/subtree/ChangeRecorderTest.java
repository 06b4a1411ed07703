package dev.quorate.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.task.ChangeReport;
import java.time.Instant;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;

/** Tests which deletion a report suggests to undo. */
class ChangeRecorderTest {
  private static final long CONSUMER = 1;
  private static final long OTHER = 2;

  private final ChangeRecorder recorder = new ChangeRecorder();

  private void change(long session, int second, String operation, String path) {
    recorder.record(new TxnHeader(session, 0, 0, second * 1000L, 0), operation, path, 0, false);
  }

  private void deleteChildren(long session, int second, String parent, int count) {
    for (int i = 0; i < count; i++) {
      change(session, second, "delete", parent + "/" + i);
    }
  }

  private ChangeReport report() {
    return recorder.toReport("/app", Instant.EPOCH);
  }

  @Test
  void largestDeletionIsSuggested() {
    deleteChildren(CONSUMER, 10, "/app/queue", 25);
    deleteChildren(CONSUMER, 50, "/app/orders", 1493);
    deleteChildren(CONSUMER, 55, "/app/later", 30);

    assertThat(report().massDeletion().count()).isEqualTo(1493);
    assertThat(report().restorePoint()).isEqualTo("1970-01-01T00:00:49.999Z");
  }

  @Test
  void busyQueueDoesNotHideASmallerDeletion() {
    for (int second = 1; second <= 500; second++) {
      change(OTHER, second, "create", "/app/queue/" + second);
      change(CONSUMER, second, "delete", "/app/queue/" + second);
      if (second == 300) {
        deleteChildren(OTHER, second, "/app/orders", 40);
      }
    }

    assertThat(report().massDeletion().path()).isEqualTo("/app/orders");
  }

  @Test
  void znodesThatWereCreatedEarlierInThePeriodCount() {
    deleteChildren(CONSUMER, 1, "/app/queue", 25);
    for (int i = 0; i < 40; i++) {
      change(OTHER, 10, "create", "/app/orders/" + i);
    }
    deleteChildren(OTHER, 10, "/app/orders", 40);

    assertThat(report().massDeletion().path()).isEqualTo("/app/orders");
  }
}

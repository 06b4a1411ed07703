package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipReaderTest {
  private static final String SERVER = "server.1=zk-0:2888:3888:participant;zk-0:2181";

  private static RecordedMembership read(Map<String, String> data) {
    return MembershipReader.read(Optional.of(new ConfigMapBuilder().withData(data).build()))
        .ifKnown()
        .orElseThrow()
        .orElseThrow();
  }

  /** The first release of the operator recorded no version, and its default was 3.9.5. */
  @Test
  void missingVersionFallsBackTo395() {
    assertThat(read(Map.of(RecordKeys.SERVERS, SERVER)).version())
        .isEqualTo(new ZooKeeperVersion(3, 9, 5));
    assertThat(read(Map.of(RecordKeys.SERVERS, SERVER, RecordKeys.VERSION, "3.10.0")).version())
        .isEqualTo(new ZooKeeperVersion(3, 10, 0));
  }

  @Test
  void lastRunningVersionIsKnownOnlyIfRecorded() {
    assertThat(read(Map.of(RecordKeys.SERVERS, SERVER)).lastRunningVersion()).isEmpty();
    assertThat(
            read(Map.of(RecordKeys.SERVERS, SERVER, RecordKeys.RAN, "3.9.6")).lastRunningVersion())
        .contains(new ZooKeeperVersion(3, 9, 6));
  }

  @Test
  void serverLineWithASecureClientPortIsParsed() {
    assertThat(read(Map.of(RecordKeys.SERVERS, SERVER + ";zk-0:2281")).servers()).hasSize(1);
  }
}

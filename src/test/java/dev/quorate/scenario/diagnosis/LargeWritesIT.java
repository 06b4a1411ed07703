package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.load.HeavyClient;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients write values close to and above the size limit, on members with a default-sized heap. */
@Tag("diagnosis")
class LargeWritesIT extends EnsembleTestBase {
  @BeforeAll
  void start() {
    startEnsembleWithFastDiagnosis(
        "large-writes",
        threeVoters("observers: {replicas: 1}").replace("96Mi", "614Mi").replace("256Mi", "1Gi"));
    cluster.await(() -> assertThat(user.condition(ZK, "DiagnosisClear")).startsWith("True"));
  }

  private HeavyClient clientOf(String pod) throws IOException {
    return new HeavyClient(() -> List.of(liveMembers.addresses().get(pod)));
  }

  private String run(String command) {
    return CliRunner.using(cluster.local().kubeconfig()).run(command, ZK, "-n", "default").out();
  }

  @Test
  @Order(1)
  void rejectedWriteIsReportedButOtherProtocolsAreNot() throws Exception {
    for (String address : liveMembers.addresses().values()) {
      for (String scheme : List.of("http", "https")) {
        var url = URI.create("%s://%s:2181/".formatted(scheme, address)).toURL();
        assertThatThrownBy(() -> url.openConnection(Proxy.NO_PROXY).getInputStream().close())
            .isInstanceOf(IOException.class);
      }
    }
    try (var client = clientOf("zk-0")) {
      assertThatThrownBy(() -> client.createAndReadLargeZnode(1_300_000))
          .isInstanceOf(KeeperException.ConnectionLossException.class);

      cluster.await("the write is reported", () -> findProblem("OversizeData").isPresent());
    }

    assertThat(findProblem("OversizeData").orElseThrow().message())
        .containsPattern("rejected a request of 1300\\d{3} bytes from 127\\.");
    assertThat(run("doctor"))
        .containsOnlyOnce("Critical OversizeData")
        .contains("OversizeData (zk-0)");
  }

  @Test
  @Order(2)
  void rewrittenLargeZnodeIsReportedBeforeTheHeapIsFull() throws Exception {
    try (var client = clientOf(liveMembers.followers().getFirst())) {
      client.writeRepeatedly(150, 600_000);
    }

    cluster.await(() ->
        assertThat(findProblem("HeapFilling").orElseThrow().message())
            .contains("last 500 transactions"));
    assertThat(run("sizing")).containsPattern("spec.jvm.heap +614Mi +\\d+Mi");
    assertThat(liveMembers.restarts()).isZero();
  }
}

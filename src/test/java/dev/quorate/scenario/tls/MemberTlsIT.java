package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.TlsTestClients;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the TLS between members that an ensemble has by default. Its storage is ephemeral, so any
 * stop would lose the acknowledged writes.
 */
@Tag("membership")
class MemberTlsIT extends EnsembleTestBase {
  /** ZooKeeper's packet type with which an observer asks the leader for its data. */
  private static final int OBSERVER_INFO = 16;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad(
        "member-tls",
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: zk}
        spec:
          storage: {type: Ephemeral, acknowledgeDataLoss: true}
        """);
  }

  @Test
  @Order(1)
  void onlyMembersCanJoin() throws Exception {
    assertThat(user.message(ZK, "Encrypted")).endsWith("clients use plaintext");
    assertThat(isAcceptedAsPlaintextObserver()).isFalse();
    assertThat(TlsTestClients.isAcceptedAsPeer(cluster, "zk-0", "zk-tls", "operator.pem"))
        .isFalse();
    assertThat(TlsTestClients.isAcceptedAsPeer(cluster, "zk-0", "zk-tls", "member.pem")).isTrue();
    assertThat(kubernetes.secrets().withName("zk-client-tls").get()).isNull();
  }

  @Test
  @Order(2)
  void certificateLastsAsLongAsItsCa() {
    var secret = secret("zk-tls");

    assertThat(CertificateReader.read(secret.get(ResourceKeys.MEMBER_PEM)).expiresAt())
        .isEqualTo(CertificateReader.read(secret.get(ResourceKeys.MEMBERS_CA)).expiresAt());
  }

  /** The restart is requested at once, and must wait until members trust the new CA. */
  @Test
  @Order(3)
  void bothLostSecretsAreReplacedWhileTheEnsembleServes() {
    var oldCa = secret("zk-tls").get(ResourceKeys.MEMBERS_CA);
    var pods = liveMembers.uids();

    List.of("zk-tls", "zk-ca").forEach(name -> kubernetes.secrets().withName(name).delete());
    cluster.await(() -> assertThat(secret("zk-tls")).isNotEmpty().doesNotContainValue(oldCa));
    user.annotate(ZK, Labels.RESTART_AT, "after-loss");

    awaitThreeNewPods(pods);
    awaitWrites();
  }

  @Test
  @Order(4)
  void caRotationIsNoProblem() {
    var oldCa = secret("zk-tls").get(ResourceKeys.MEMBERS_CA).strip();
    var pods = liveMembers.uids();

    cluster.await(() -> {
      user.annotate(ZK, Labels.RENEW_AUTHORITIES, Instant.now().toString());
      if (findProblem("CaRotation").isPresent()) {
        throw new IllegalStateException("the rotation is reported as a problem");
      }
      assertThat(secret("zk-tls").get(ResourceKeys.MEMBERS_CA)).doesNotContain(oldCa);
    });
    user.removeAnnotation(ZK, Labels.RENEW_AUTHORITIES);

    assertThat(liveMembers.uids()).isEqualTo(pods);
    var leader = liveMembers.followersThenLeader().getLast();
    kubernetes.pods().withName(leader).delete();
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(3).isNotEqualTo(pods));
    user.awaitReady(ZK);
    awaitWrites();
  }

  @Test
  @Order(5)
  void anyoneCanJoinWhileItIsTurnedOff() {
    user.resource(ZK)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"memberTls\": false}}");

    cluster.await(() -> assertThat(isAcceptedAsPlaintextObserver()).isTrue());
    user.awaitCondition(ZK, "Encrypted", "");
    user.awaitReady(ZK);
  }

  /** A leader answers an accepted observer with its epoch, in a packet whose type starts with 0. */
  private boolean isAcceptedAsPlaintextObserver() {
    return liveMembers.addresses().values().stream()
        .anyMatch(address -> {
          try (var socket = new Socket(address, ServerLine.QUORUM_PORT)) {
            socket.setSoTimeout(5000);
            var packet = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            packet.writeInt(OBSERVER_INFO);
            packet.writeLong(0); // the zxid
            packet.writeInt(Long.BYTES + Integer.BYTES);
            packet.writeLong(250); // the server ID
            packet.writeInt(0x10000); // the protocol version
            packet.writeInt(-1); // no identities
            packet.flush();
            return socket.getInputStream().read() == 0;
          } catch (IOException _) {
            return false;
          }
        });
  }

  private Map<String, String> secret(String name) {
    var secret = kubernetes.secrets().withName(name).get();
    return secret == null ? Map.of() : SecretData.decodeAll(secret.getData());
  }
}

package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import javax.net.SocketFactory;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.proto.ConnectRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the client ports of a member that has the TLS port of an adopted ensemble, on the oldest
 * and the newest ZooKeeper version.
 */
class TlsPortsIT {
  private static final int PREVIOUS_PORT = 3181;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path folder;
  private final List<Socket> sessions = new ArrayList<>();
  private ScriptedEnsemble pods;
  private ScriptedMember member;

  static List<ZooKeeperDistribution> releases() {
    return List.of(ZooKeeperDistribution.oldest(), ZooKeeperDistribution.newest());
  }

  @AfterEach
  void stop() throws Exception {
    for (var session : sessions) {
      session.close();
    }
    pods.close();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void memberKnowsTheAddressAndCertificateOfEachClient(ZooKeeperDistribution release)
      throws Exception {
    start(release);

    // Each address may have one connection.
    openSession(tls(true), "127.0.0.11", PREVIOUS_PORT);
    openSession(tls(false), "127.0.0.12", PREVIOUS_PORT);
    openSession(tls(true), "127.0.0.13", ServerLine.TLS_CLIENT_PORT);
    openSession(tls(false), "127.0.0.14", ServerLine.TLS_CLIENT_PORT);
    openSession(SocketFactory.getDefault(), "127.0.0.15", ServerLine.CLIENT_PORT);
    // Curator moves to the port of the dynamic configuration, and keeps using TLS.
    openSession(tls(true), "127.0.0.16", ServerLine.CLIENT_PORT);
    openSession(tls(false), "127.0.0.17", ServerLine.CLIENT_PORT);

    var admin = new AdminServerClient();
    assertThat(hosts(admin.connections(member.address(), AdminServerClient.PORT, TIMEOUT)))
        .containsExactly(
            "127.0.0.11",
            "127.0.0.12",
            "127.0.0.13",
            "127.0.0.14",
            "127.0.0.15",
            "127.0.0.16",
            "127.0.0.17");
    assertThat(
            hosts(
                admin.connectionsWithoutCertificate(
                    member.address(), AdminServerClient.PORT, TIMEOUT)))
        .containsExactly("127.0.0.12", "127.0.0.14", "127.0.0.15", "127.0.0.17");
    member.process().awaitOutput("quorate: sessions without mutual TLS: 4\n");
  }

  private static List<String> hosts(ParsedResponse<List<ClientConnection>> response) {
    return response instanceof ParsedResponse.Report<List<ClientConnection>>(var connections)
        ? connections.stream().map(ClientConnection::host).sorted().toList()
        : List.of(response.toString());
  }

  private void start(ZooKeeperDistribution release) throws Exception {
    pods = ScriptedEnsemble.of(release, folder);
    member = new RenderedMember(ensemble(release.version()), pods).member();
    var mount = Files.createDirectory(folder.resolve("tls"));
    var now = Instant.now();
    var cas = EnsembleCas.create(now);
    for (var file :
        cas.issueForMembers(new TreeSet<>(List.of(member.fullName())), now).entrySet()) {
      Files.writeString(mount.resolve(file.getKey()), file.getValue());
    }
    Files.writeString(pods.membership().resolve(RecordKeys.COUNT_PLAINTEXT), "true");
    member.withEnv("QUORATE_TLS_DIR", mount.toString()).start();
    Eventually.passes(
        () -> assertThat(member.probe("ready")).isTrue(), () -> member.process().output());
  }

  private static Ensemble ensemble(String version) {
    return Ensembles.of(1)
        .withName("zk")
        .inNamespace("test")
        .version(version)
        .config("maxClientCnxns", "1")
        .config("maxSessionTimeout", "600000")
        .tls(false)
        .auth(
            new AuthSettings(
                Optional.empty(),
                false,
                List.of(),
                Optional.empty(),
                OptionalInt.of(PREVIOUS_PORT),
                List.of()))
        .build();
  }

  private SocketFactory tls(boolean withCertificate) throws Exception {
    var config = new ZKConfig();
    config.setProperty("zookeeper.ssl.hostnameVerification", "false");
    config.setProperty("zookeeper.ssl.trustStore.location", folder + "/tls/ca.pem");
    if (withCertificate) {
      config.setProperty("zookeeper.ssl.keyStore.location", folder + "/tls/operator.pem");
    }
    try (var tls = new ClientX509Util()) {
      return tls.createSSLContext(config).getSocketFactory();
    }
  }

  /** ZooKeeper's own client cannot choose its source address. */
  private void openSession(SocketFactory sockets, String source, int port) throws Exception {
    var socket = sockets.createSocket(member.address(), port, InetAddress.ofLiteral(source), 0);
    sessions.add(socket);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    var request = new ByteArrayOutputStream();
    new ConnectRequest(0, 0, 600_000, 0, new byte[16], false)
        .serialize(BinaryOutputArchive.getArchive(request), "connect");
    new DataOutputStream(socket.getOutputStream()).writeInt(request.size());
    request.writeTo(socket.getOutputStream());
    assertThat(new DataInputStream(socket.getInputStream()).readInt()).isPositive();
  }
}

package dev.quorate.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.zookeeper.session.ClientCertificate;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.MeasuringSession;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.ZKConfig;

/**
 * Test clients for the ensemble {@code zk}. They connect with the client certificate, with other
 * certificates, or in plaintext.
 */
public final class TlsTestClients {

  private static final int ACCEPT_TIMEOUT_MILLIS = 2_000;

  private TlsTestClients() {}

  /** Writes over TLS. Returns the reason for a failure, or empty if the write was acknowledged. */
  public static Optional<String> write(RunningCluster cluster, String pod) {
    var secret =
        cluster.local().client().secrets().inNamespace("default").withName("zk-client-tls");
    return write(cluster, pod, ClientCertificate.ofClients(secret.get().getData()).orElseThrow());
  }

  /** Like {@link #write(RunningCluster, String)}, with the given certificate. */
  public static Optional<String> write(
      RunningCluster cluster, String pod, ClientCertificate certificate) {
    var login = new Login.Anonymous(Optional.of(certificate));
    return write(cluster, pod, ServerLine.TLS_CLIENT_PORT, login);
  }

  /**
   * Writes in plaintext. Returns the reason for a failure, or empty if the write was acknowledged.
   */
  public static Optional<String> writeInPlaintext(RunningCluster cluster, String pod, Login login) {
    return write(cluster, pod, ServerLine.CLIENT_PORT, login);
  }

  /**
   * Whether a member accepts a certificate on its election port as that of another member.
   *
   * @param secret the Secret that contains the certificate
   * @param key the key of the certificate in that Secret
   */
  public static boolean isAcceptedAsPeer(
      RunningCluster cluster, String pod, String secret, String key) throws Exception {
    var data =
        cluster.local().client().secrets().inNamespace("default").withName(secret).get().getData();
    var config = new ZKConfig();
    config.setProperty("zookeeper.ssl.keyStore.location", writeTempFile(data.get(key)));
    config.setProperty(
        "zookeeper.ssl.trustStore.location", writeTempFile(data.get(ResourceKeys.MEMBERS_CA)));
    try (var tls = new ClientX509Util()) {
      var address = cluster.liveMembers("zk").addresses().get(pod);
      var sockets = tls.createSSLContext(config).getSocketFactory();
      try (var socket = sockets.createSocket(address, ServerLine.ELECTION_PORT)) {
        return keepsConnectionOpen(socket);
      }
    }
  }

  /**
   * Whether the member keeps the connection open and waits for the server ID. With TLS 1.2, the
   * member may close the connection before the client has sent everything, so a rejection can
   * appear as a broken connection instead of a certificate error.
   */
  private static boolean keepsConnectionOpen(Socket socket) throws SocketException {
    socket.setSoTimeout(ACCEPT_TIMEOUT_MILLIS);
    try {
      socket.getInputStream().read();
      return false;
    } catch (SocketTimeoutException _) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Returns the subject alternative names of the certificate that a member presents on the port.
   */
  public static String presentedNames(RunningCluster cluster, String pod, int port)
      throws Exception {
    var address = cluster.liveMembers("zk").addresses().get(pod);
    var seen = new AtomicReference<String>("");
    var context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new RecordingTrustManager(seen)}, null);
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket(address, port)) {
      socket.startHandshake();
    } catch (IOException _) {
      // The member sends its certificate before it accepts or rejects the client.
    }
    return seen.get();
  }

  /** Scrapes a member's metrics as the shipped monitors do. Returns empty if that fails. */
  public static Optional<String> scrapeMetrics(
      RunningCluster cluster, String pod, boolean encrypted) throws Exception {
    var name = pod + ".zk-members.default.svc";
    var address = cluster.liveMembers("zk").addresses().get(pod);
    try (var plain = new Socket(address, ServerPort.METRICS);
        var socket = encrypted ? wrapInVerifiedTls(cluster, plain, name) : plain) {
      var request = "GET /metrics HTTP/1.0\r\nHost: " + name + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return Optional.of(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .filter(response -> response.startsWith("HTTP/1.1 200"));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Accepts only a member certificate that is valid for the given host name. */
  private static Socket wrapInVerifiedTls(RunningCluster cluster, Socket plain, String name)
      throws IOException, GeneralSecurityException {
    var secret =
        cluster.local().client().secrets().inNamespace("default").withName("zk-client-tls").get();
    var caBundle = Base64.getDecoder().decode(secret.getData().get(ResourceKeys.TLS_CA));
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (var ca :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(caBundle))) {
      store.setCertificateEntry("authority" + store.size(), ca);
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    var socket =
        (SSLSocket) context.getSocketFactory().createSocket(plain, name, ServerPort.METRICS, true);
    var parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  /** Records the names in the server certificate and then rejects it. */
  private record RecordingTrustManager(AtomicReference<String> names) implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      names.set(chain[0].getSubjectAlternativeNames().toString());
      throw new CertificateException("seen");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  private static String writeTempFile(String data) throws IOException {
    var file = Files.createTempFile("certificate", ".pem");
    file.toFile().deleteOnExit();
    Files.write(file, Base64.getDecoder().decode(data));
    return file.toString();
  }

  private static Optional<String> write(RunningCluster cluster, String pod, int port, Login login) {
    var server = cluster.liveMembers("zk").addresses().get(pod) + ":" + port;
    try (var session = new MeasuringSession(server, login, Duration.ofSeconds(10))) {
      return session.connect().or(() -> session.createEphemeral("/written-to-" + pod, new byte[1]));
    }
  }
}

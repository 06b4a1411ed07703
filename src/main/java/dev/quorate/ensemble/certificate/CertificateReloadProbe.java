package dev.quorate.ensemble.certificate;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ServerLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * Checks over TLS whether a member has loaded the certificates in its Secret, which a CA rotation
 * must know before its next step. A member copies the trusted CAs before its own certificate, so
 * presenting the new certificate shows that it also trusts the new CAs. Trust in a client CA is
 * tested by connecting with a certificate from that CA. A member also names the client CAs that it
 * trusts in each handshake, which shows whether it has dropped one.
 *
 * @param timeout the connect and read timeout
 */
public record CertificateReloadProbe(Duration timeout) {
  private static final char[] NO_PASSWORD = {};
  private static final byte[] RUOK = "ruok".getBytes(US_ASCII);

  /**
   * Returns false if the member has not loaded the certificates or does not respond.
   *
   * @param secretData the data of the members' Secret and, at the end of a CA rotation, the entry
   *     {@link RecordKeys#REMOVED_CLIENT_CA}
   */
  public boolean hasReloaded(String host, Map<String, String> secretData) {
    try {
      var memberPem = secretData.getOrDefault(ResourceKeys.MEMBER_PEM, "");
      var member = Pem.parseCertificate(memberPem);
      var server =
          Pem.parseCertificate(secretData.getOrDefault(ResourceKeys.SERVER_PEM, memberPem));
      var clientPem =
          secretData.getOrDefault(
              ResourceKeys.NEXT_OPERATOR_PEM, secretData.get(ResourceKeys.OPERATOR_PEM));
      var removedCa = secretData.getOrDefault(RecordKeys.REMOVED_CLIENT_CA, "");
      boolean isRotating =
          !removedCa.isEmpty()
              || CertificateReader.subjects(secretData.get(ResourceKeys.MEMBERS_CA)).size() != 1;
      // Probe the election port only during a CA rotation, because each probe leaves a warning in
      // the member's log.
      return (!isRotating || fetchCertificate(host, ServerLine.ELECTION_PORT).equals(member))
          && List.of(member, server).contains(fetchCertificateAsClient(host, clientPem))
          && (removedCa.isEmpty() || hasDropped(host, removedCa));
    } catch (IOException | GeneralSecurityException _) {
      return false;
    }
  }

  /** Like {@link #hasReloaded}, for a member that accepts TLS only from other members. */
  public boolean hasReloadedForMembers(String host, Map<String, String> secretData) {
    try {
      var member = Pem.parseCertificate(secretData.getOrDefault(ResourceKeys.MEMBER_PEM, ""));
      return fetchCertificate(host, ServerLine.ELECTION_PORT).equals(member);
    } catch (IOException | GeneralSecurityException _) {
      return false;
    }
  }

  /** The server sends its certificate before it rejects a client without one. */
  private X509Certificate fetchCertificate(String host, int port)
      throws IOException, GeneralSecurityException {
    var recorder = new CertificateChainRecorder();
    try (var socket = connect(host, port, new KeyManager[0], recorder)) {
      socket.startHandshake();
    } catch (IOException e) {
      if (recorder.serverCertificate == null) {
        throw e;
      }
    }
    return recorder.serverCertificate;
  }

  /** An external certificate on the client port stays the same, so it cannot show this. */
  private boolean hasDropped(String host, String clientCa)
      throws IOException, GeneralSecurityException {
    var recorder = new ClientCaRecorder();
    try (var socket =
        connect(
            host,
            ServerLine.TLS_CLIENT_PORT,
            new KeyManager[] {recorder},
            new CertificateChainRecorder())) {
      socket.startHandshake();
    }
    return !recorder.trustedCas.isEmpty() && !recorder.trustedCas.contains(clientCa);
  }

  private X509Certificate fetchCertificateAsClient(String host, String clientPem)
      throws IOException, GeneralSecurityException {
    var recorder = new CertificateChainRecorder();
    try (var socket = connect(host, ServerLine.TLS_CLIENT_PORT, keyManagers(clientPem), recorder)) {
      socket.getOutputStream().write(RUOK);
      if (socket.getInputStream().read() < 0) {
        throw new IOException("the member closed the connection without a response");
      }
    }
    return recorder.serverCertificate;
  }

  private SSLSocket connect(String host, int port, KeyManager[] keys, TrustManager trust)
      throws IOException, GeneralSecurityException {
    var context = SSLContext.getInstance("TLS");
    context.init(keys, new TrustManager[] {trust}, new SecureRandom());
    var plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(host, port), Math.toIntExact(timeout.toMillis()));
      plain.setSoTimeout(Math.toIntExact(timeout.toMillis()));
      return (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  private static KeyManager[] keyManagers(String clientPem) throws GeneralSecurityException {
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(Pkcs12Stores.keyStore(clientPem, NO_PASSWORD), NO_PASSWORD);
    return factory.getKeyManagers();
  }

  /** Records the CAs that the server names when it asks for a certificate, and presents none. */
  private static final class ClientCaRecorder implements X509KeyManager {
    private List<String> trustedCas = List.of();

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
      trustedCas = Stream.ofNullable(issuers).flatMap(Stream::of).map(Principal::getName).toList();
      return null;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      return new String[0];
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
      return null;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      return new String[0];
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return new X509Certificate[0];
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return null;
    }
  }

  /**
   * Accepts any server certificate and records it. This is safe because the probe sends nothing
   * confidential.
   */
  private static final class CertificateChainRecorder implements X509TrustManager {
    private X509Certificate serverCertificate;

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
      serverCertificate = chain[0];
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}

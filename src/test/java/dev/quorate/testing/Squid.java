package dev.quorate.testing;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A real Squid on the loopback interface. It requires a login, forwards only to the given ports of
 * this machine, and is the only one that can resolve {@link #HIDDEN_HOST}.
 */
public final class Squid implements AutoCloseable {
  public static final String HIDDEN_HOST = "storage.test";
  public static final String USER = "backups";
  public static final String PASSWORD = "p@ss:wörd%20/";

  /** From {@code openssl passwd -apr1}. */
  private static final String PASSWORD_HASH = "$apr1$quorate$G9RrTvH.qaGivL/IY2uLp0";

  private static final String CONFIG =
      """
      http_port 127.0.0.1:$PLAIN
      https_port 127.0.0.1:$TLS tls-cert=$DIR/server.pem
      http_port 127.0.0.1:$INSPECTING ssl-bump generate-host-certificates=off tls-cert=$DIR/server.pem
      ssl_bump client-first all
      tls_outgoing_options flags=DONT_VERIFY_PEER
      sslproxy_cert_error allow all
      auth_param basic program /usr/lib/squid/basic_ncsa_auth $DIR/passwords
      auth_param basic children 1
      acl login proxy_auth REQUIRED
      acl allowed port $ALLOWED
      http_access deny !login
      http_access allow allowed
      http_access deny all
      hosts_file $DIR/hosts
      dns_nameservers 127.0.0.1
      udp_incoming_address 127.0.0.1
      pinger_enable off
      cache deny all
      cache_mem 0
      max_filedescriptors 256
      shutdown_lifetime 0 seconds
      pid_filename none
      visible_hostname proxy.test
      logformat short %rm %ru
      access_log stdio:$DIR/access.log short
      cache_log $DIR/cache.log
      """;

  private final Path folder;
  private final int plainPort = freePort();
  private final int tlsPort = freePort();
  private final int inspectingPort = freePort();
  private final String caPem;
  private final Process process;

  /**
   * Starts the proxy, and waits until it accepts connections.
   *
   * @param folder an empty folder directly in the temporary directory
   */
  public Squid(Path folder, List<URI> allowed) throws Exception {
    this.folder = folder;
    // When root starts Squid, it continues as the user proxy.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    var certificate =
        new ExternalCa("RSA").issueSecret(new TreeSet<>(List.of("localhost", HIDDEN_HOST)));
    caPem = certificate.get(ResourceKeys.TLS_CA);
    Files.writeString(
        folder.resolve("server.pem"),
        certificate.get(ResourceKeys.TLS_CERTIFICATE) + certificate.get(ResourceKeys.TLS_KEY));
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost " + HIDDEN_HOST + "\n");
    Files.writeString(folder.resolve("passwords"), USER + ":" + PASSWORD_HASH + "\n");
    var config = Files.writeString(folder.resolve("squid.conf"), config(allowed));
    // The service name keeps the shared memory of parallel instances apart.
    process =
        new ProcessBuilder("/usr/sbin/squid", "-N", "-n", "t" + plainPort, "-f", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    Eventually.holds("Squid listens or has exited", () -> !process.isAlive() || isListening());
    if (!process.isAlive()) {
      throw new IOException("Squid has exited: " + Files.readString(folder.resolve("output")));
    }
  }

  private String config(List<URI> allowed) {
    var ports = allowed.stream().map(url -> Integer.toString(url.getPort()));
    return CONFIG
        .replace("$PLAIN", Integer.toString(plainPort))
        .replace("$TLS", Integer.toString(tlsPort))
        .replace("$INSPECTING", Integer.toString(inspectingPort))
        .replace("$ALLOWED", ports.collect(Collectors.joining(" ")))
        .replace("$DIR", folder.toString());
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private boolean isListening() {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), tlsPort)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns the URL of the port that tunnels TLS. */
  public URI url() {
    return URI.create("http://127.0.0.1:" + plainPort);
  }

  /** Returns the URL of the port that itself has TLS, with a certificate from the proxy's CA. */
  public URI tlsUrl() {
    return URI.create("https://localhost:" + tlsPort);
  }

  /** Returns the URL of the port that answers TLS in a tunnel with its own certificate. */
  public URI inspectingUrl() {
    return URI.create("http://127.0.0.1:" + inspectingPort);
  }

  /** Returns the entries of a Secret that works with one of the URLs. */
  public Map<String, String> secret(URI url) {
    return Map.of(
        "PROXY_URL",
        url.toString(),
        "PROXY_USERNAME",
        USER,
        "PROXY_PASSWORD",
        PASSWORD + "\n",
        "PROXY_CA",
        caPem);
  }

  /** Returns the method and the target of each finished request. */
  public List<String> requests() throws IOException {
    return Files.readAllLines(folder.resolve("access.log")).stream()
        .filter(line -> !line.contains("error:"))
        .toList();
  }

  @Override
  public void close() {
    process.destroy();
    ProcessWaiter.awaitExit(process);
  }
}

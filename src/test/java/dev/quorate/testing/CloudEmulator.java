package dev.quorate.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.backup.storage.cloud.CloudBucket;
import dev.quorate.backup.storage.cloud.CloudStorage;
import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.HostName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Azurite or fake-gcs-server, with the container or bucket {@code backups}. The latter has a stub
 * of Google's token service beside it.
 */
public final class CloudEmulator implements AutoCloseable {
  public static final String ACCOUNT = "quorate";
  public static final String BUCKET = "backups";

  private static final String ACCOUNT_KEY =
      Base64.getEncoder().encodeToString("not-a-secret".getBytes(UTF_8));

  private final CloudVendor vendor;
  private final Path folder;
  private final String host;
  private final int port;
  private final Map<String, String> certificate;
  private final HttpServer tokenService;
  private final Process process;

  /**
   * Starts the emulator, and waits until it serves.
   *
   * @param folder an empty folder
   * @param host the host to listen on
   * @param certificate the data of a TLS Secret for that host; empty for plaintext
   */
  public CloudEmulator(
      CloudVendor vendor, Path folder, String host, Map<String, String> certificate)
      throws IOException, GeneralSecurityException {
    this.vendor = vendor;
    this.folder = folder;
    this.host = host;
    this.certificate = certificate;
    try (var socket = new ServerSocket(0, 0, InetAddress.getByName(host))) {
      port = socket.getLocalPort();
    }
    for (var entry : certificate.entrySet()) {
      Files.writeString(folder.resolve(entry.getKey()), entry.getValue());
    }
    var data = Files.createDirectory(folder.resolve("data"));
    var program = vendor == CloudVendor.AZURE ? azurite(data) : fakeGcsServer(data);
    process =
        program
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    tokenService = startTokenService(host);
    Eventually.holds(
        "the emulator listens or has exited", () -> !process.isAlive() || isListening());
    if (!process.isAlive()) {
      close();
      throw new IOException(
          "the emulator has exited: " + Files.readString(folder.resolve("output")));
    }
    if (vendor == CloudVendor.AZURE) {
      container().create();
    }
  }

  /** With TLS, Azurite also accepts access tokens, and checks their audience and expiry. */
  private ProcessBuilder azurite(Path data) {
    var programs = GoPrograms.ensureBuilt("azure-emulator");
    var command =
        new ArrayList<>(
            List.of(
                programs.resolve("node").toString(), programs.resolve("azurite-blob").toString()));
    command.addAll(List.of("--blobHost=" + host, "--blobPort=" + port, "--location=" + data));
    command.addAll(List.of("--silent", "--disableTelemetry", "--disableProductStyleUrl"));
    if (!certificate.isEmpty()) {
      command.addAll(List.of("--cert=tls.crt", "--key=tls.key", "--oauth=basic"));
    }
    var program = new ProcessBuilder(command);
    program.environment().put("AZURITE_ACCOUNTS", ACCOUNT + ":" + ACCOUNT_KEY);
    return program;
  }

  private ProcessBuilder fakeGcsServer(Path data) throws IOException {
    Files.createDirectory(data.resolve(BUCKET));
    var command =
        new ArrayList<>(
            List.of(GoPrograms.ensureBuilt("gcs-emulator").resolve("fake-gcs-server").toString()));
    command.addAll(
        List.of("-host=" + host, "-port=" + port, "-scheme=" + scheme(), "-log-level=error"));
    command.addAll(List.of("-backend=memory", "-data=" + data));
    if (!certificate.isEmpty()) {
      command.addAll(List.of("-cert-location=tls.crt", "-private-key-location=tls.key"));
    }
    return new ProcessBuilder(command);
  }

  private static HttpServer startTokenService(String host) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(host, 0), 0);
    var body = ServiceAccountKeys.tokenResponse("token", 3600).getBytes(UTF_8);
    server.createContext(
        "/token",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  private boolean isListening() {
    try (var socket = new Socket(host, port)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  private String scheme() {
    return certificate.isEmpty() ? "http" : "https";
  }

  private BlobContainerClient container() throws IOException, GeneralSecurityException {
    return new BlobContainerClientBuilder()
        .endpoint(endpoint() + "/" + BUCKET)
        .credential(new StorageSharedKeyCredential(ACCOUNT, ACCOUNT_KEY))
        .serviceVersion(BlobServiceVersion.V2025_11_05)
        .httpClient(
            new JdkHttpClientBuilder(HttpClient.newBuilder().sslContext(trustOwnCa())).build())
        .buildClient();
  }

  private SSLContext trustOwnCa() throws IOException, GeneralSecurityException {
    if (certificate.isEmpty()) {
      return SSLContext.getDefault();
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trustStore());
    var context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return context;
  }

  /** Returns a store with the CA of an emulator that has TLS. */
  public KeyStore trustStore() throws IOException, GeneralSecurityException {
    var pem = new ByteArrayInputStream(certificate.get(ResourceKeys.TLS_CA).getBytes(UTF_8));
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(
        "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    return store;
  }

  public URI endpoint() {
    return URI.create(
        "%s://%s%s"
            .formatted(
                scheme(),
                HostName.withPort(host, port),
                vendor == CloudVendor.AZURE ? "/" + ACCOUNT : ""));
  }

  public URI tokenService() {
    return URI.create(
        "http://%s/token".formatted(HostName.withPort(host, tokenService.getAddress().getPort())));
  }

  /** Returns the name of a container or a bucket in the task of a pod. */
  public static String name(CloudVendor vendor, String bucket) {
    return vendor == CloudVendor.AZURE ? ACCOUNT + "/" + bucket : bucket;
  }

  /** Returns the entries of a Secret with which the storage works. */
  public Map<String, String> secret() {
    var entries = new HashMap<String, String>();
    if (vendor == CloudVendor.AZURE) {
      entries.put(CloudVendor.ACCOUNT_KEY, ACCOUNT_KEY);
    } else {
      entries.put(CloudVendor.SERVICE_ACCOUNT_KEY, ServiceAccountKeys.create(tokenService()));
    }
    if (!certificate.isEmpty()) {
      entries.put(ResourceKeys.TLS_CA, certificate.get(ResourceKeys.TLS_CA));
    }
    return entries;
  }

  /** Opens a path in the container or bucket, as a pod would. */
  public CloudStorage open(String path) throws IOException {
    var secretDir = Files.createTempDirectory(folder, "secret");
    for (var entry : secret().entrySet()) {
      Files.writeString(secretDir.resolve(entry.getKey()), entry.getValue());
    }
    return new CloudStorage(
        new CloudBucket(
            vendor, name(vendor, BUCKET), endpoint(), Optional.of(secretDir), Optional.empty()),
        path,
        Thread::sleep);
  }

  /** Returns the manifest of that Secret. */
  public String secretManifest(String name) {
    return "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: %s\n"
        .formatted(name, new JsonMapper().valueToTree(secret()));
  }

  /** Returns the section {@code azure} or {@code gcs} of a storage spec, as a property in JSON. */
  public String section(String secretName) {
    var names =
        vendor == CloudVendor.AZURE
            ? "\"account\": \"%s\", \"container\"".formatted(ACCOUNT)
            : "\"bucket\"";
    return "\"%s\": {%s: \"%s\", \"endpoint\": \"%s\", \"secretName\": \"%s\"}"
        .formatted(vendor.field(), names, BUCKET, endpoint(), secretName);
  }

  /** Returns a SAS token for Azurite's container. */
  public String sasToken(String permissions, OffsetDateTime expiry)
      throws IOException, GeneralSecurityException {
    return container()
        .generateSas(
            new BlobServiceSasSignatureValues(
                expiry, BlobContainerSasPermission.parse(permissions)));
  }

  @Override
  public void close() {
    tokenService.stop(0);
    ProcessWaiter.killAndAwait(process);
  }
}

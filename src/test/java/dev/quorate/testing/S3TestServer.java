package dev.quorate.testing;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.HostName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real S3-compatible server that stores its objects in a folder. */
public final class S3TestServer implements AutoCloseable {
  public static final String USER = "backup";
  public static final String PASSWORD = "not-a-secret";

  private final ProcessBuilder program;
  private final Path folder;
  private final URI address;
  private Process process;

  /** The S3 implementation to run. Implementations differ in which requests they accept. */
  public enum Vendor {
    VERSITY,
    MINIO
  }

  private S3TestServer(ProcessBuilder program, Path folder, URI address) {
    this.program =
        program.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    this.folder = folder;
    this.address = address;
    resume();
  }

  /**
   * Starts a server without versioning whose objects are plain files, and waits until it accepts
   * connections.
   *
   * @param folder an empty folder
   * @param host the host to listen on
   */
  public static S3TestServer start(Path folder, String host) {
    var listenAddress = HostName.withPort(host, freePort());
    return new S3TestServer(
        versity(List.of("--port=" + listenAddress), List.of("--nometa", folder.toString())),
        folder,
        URI.create("http://" + listenAddress));
  }

  /**
   * Starts a production-like server that uses TLS and supports versioning, Object Lock and
   * permissions.
   *
   * @param folder an empty folder
   * @param certificate the data of a TLS Secret for localhost
   */
  public static S3TestServer start(Vendor vendor, Path folder, Map<String, String> certificate) {
    int port = freePort();
    var listenAddress = "127.0.0.1:" + port;
    var program =
        switch (vendor) {
          case VERSITY -> {
            var tls =
                writeTlsFiles(
                    folder, certificate, ResourceKeys.TLS_CERTIFICATE, ResourceKeys.TLS_KEY);
            yield versity(
                List.of(
                    "--port=" + listenAddress,
                    "--iam-dir=" + ensureFolder(folder, "users"),
                    "--cert=" + tls.resolve(ResourceKeys.TLS_CERTIFICATE),
                    "--key=" + tls.resolve(ResourceKeys.TLS_KEY)),
                List.of(
                    "--sidecar=" + ensureFolder(folder, "meta"),
                    "--versioning-dir=" + ensureFolder(folder, "versions"),
                    ensureFolder(folder, "data")));
          }
          case MINIO -> minio(folder, listenAddress, certificate);
        };
    return new S3TestServer(
        program, folder.resolve("data"), URI.create("https://localhost:" + port));
  }

  private static ProcessBuilder versity(List<String> options, List<String> backendArguments) {
    var command = new ArrayList<String>();
    command.add(GoPrograms.ensureBuilt("object-store").resolve("versitygw").toString());
    command.addAll(List.of("--access=" + USER, "--secret=" + PASSWORD));
    command.addAll(options);
    command.add("posix");
    command.addAll(backendArguments);
    return new ProcessBuilder(command);
  }

  /** Disables MinIO's update check and its web console. */
  private static ProcessBuilder minio(
      Path folder, String listenAddress, Map<String, String> certificate) {
    var program =
        new ProcessBuilder(
            GoPrograms.ensureBuilt("minio").resolve("minio").toString(),
            "server",
            "--quiet",
            "--address=" + listenAddress,
            "--certs-dir=" + writeTlsFiles(folder, certificate, "public.crt", "private.key"),
            ensureFolder(folder, "data"));
    program
        .environment()
        .putAll(
            Map.of(
                "MINIO_ROOT_USER", USER,
                "MINIO_ROOT_PASSWORD", PASSWORD,
                "MINIO_UPDATE", "off",
                "MINIO_BROWSER", "off",
                "MINIO_CI_CD", "on"));
    return program;
  }

  private static String ensureFolder(Path folder, String name) {
    try {
      return Files.createDirectories(folder.resolve(name)).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path writeTlsFiles(
      Path folder, Map<String, String> certificate, String certificateName, String keyName) {
    try {
      var files = Path.of(ensureFolder(folder, "tls"));
      Files.writeString(
          files.resolve(certificateName), certificate.get(ResourceKeys.TLS_CERTIFICATE));
      Files.writeString(files.resolve(keyName), certificate.get(ResourceKeys.TLS_KEY));
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int freePort() {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean acceptsConnections() {
    try (var socket = new Socket(address.getHost(), address.getPort())) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  public URI address() {
    return address;
  }

  /** Returns the folder with the bucket's objects, and creates it if it is missing. */
  public Path bucketFolder(String name) {
    return Path.of(ensureFolder(folder, name));
  }

  /**
   * Starts the server at the same address with its existing data, and waits until it accepts
   * connections.
   */
  public void resume() {
    try {
      process = program.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Eventually.holds("an object store", this::acceptsConnections);
  }

  @Override
  public void close() {
    ProcessWaiter.killAndAwait(process);
  }
}

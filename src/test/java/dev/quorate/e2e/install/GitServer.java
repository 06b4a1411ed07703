package dev.quorate.e2e.install;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.e2e.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Serves two Git repositories with Git's smart HTTP protocol: {@code quorate.git} with the charts
 * of this source tree, and {@code config.git} with what a test commits.
 */
final class GitServer implements AutoCloseable {
  private static final String CONFIG = "config.git";

  private final Path folder;
  private final HttpServer server;

  GitServer(Path folder) throws IOException {
    this.folder = folder;
    for (var repository : new String[] {"quorate.git", CONFIG}) {
      Files.createDirectories(folder.resolve(repository));
      git(repository, "init", "--initial-branch=main");
    }
    Command.run("cp", "-R", "helm", folder.resolve("quorate.git").toString());
    commitAll("quorate.git");
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::uploadPack);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  String configUrl() {
    return url() + CONFIG;
  }

  /** Replaces the example addresses of the manual with those of this test. */
  String localize(String manifest) {
    return manifest
        .replace("https://git.example.com/platform/", url())
        .replace("registry.example.com/quorate", "quorate");
  }

  private String url() {
    return "http://127.0.0.1:%d/".formatted(server.getAddress().getPort());
  }

  /** Commits a file to {@code config.git}, and returns the commit's hash. */
  String commit(String path, String content) throws IOException {
    var file = folder.resolve(CONFIG).resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
    return commitAll(CONFIG);
  }

  /** Deletes a file of {@code config.git}, and returns the new commit's hash. */
  String remove(String path) {
    git(CONFIG, "rm", path);
    return commitAll(CONFIG);
  }

  /** Reverts the last commit of {@code config.git}, and returns the new commit's hash. */
  String revert() {
    git(CONFIG, "revert", "--no-commit", "HEAD");
    return commitAll(CONFIG);
  }

  private String commitAll(String repository) {
    git(repository, "add", "--all");
    git(
        repository,
        "-c",
        "user.name=test",
        "-c",
        "user.email=test@example.com",
        "commit",
        "--message=change");
    return git(repository, "rev-parse", "HEAD").strip();
  }

  private String git(String repository, String... arguments) {
    return Command.run(
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(folder.resolve(repository).toFile()));
  }

  private void uploadPack(HttpExchange exchange) throws IOException {
    boolean isDiscovery = exchange.getRequestMethod().equals("GET");
    var repository = folder.resolve(Path.of(exchange.getRequestURI().getPath()).getName(0));
    var git =
        new ProcessBuilder(
                "git",
                "upload-pack",
                "--stateless-rpc",
                isDiscovery ? "--advertise-refs" : "--no-strict",
                repository.toString())
            .start();
    try (exchange) {
      boolean isCompressed = exchange.getRequestHeaders().containsKey("Content-Encoding");
      try (var input = git.getOutputStream()) {
        (isCompressed ? new GZIPInputStream(exchange.getRequestBody()) : exchange.getRequestBody())
            .transferTo(input);
      }
      exchange
          .getResponseHeaders()
          .set(
              "Content-Type",
              "application/x-git-upload-pack-" + (isDiscovery ? "advertisement" : "result"));
      exchange.sendResponseHeaders(200, 0);
      if (isDiscovery) {
        exchange.getResponseBody().write("001e# service=git-upload-pack\n0000".getBytes(US_ASCII));
      }
      git.getInputStream().transferTo(exchange.getResponseBody());
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

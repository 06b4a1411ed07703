package dev.quorate.apiserver;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The location of the control plane programs. {@code dev/install/control-plane} builds them and
 * prints their folder.
 */
public record ControlPlaneBinaries(Path folder) {
  private static final Path SCRIPT = Path.of("dev", "install", "control-plane");

  /** Builds any missing programs. The first run on a machine takes minutes. */
  public static ControlPlaneBinaries ensureBuilt() {
    try {
      var stderrFile = File.createTempFile("control-plane", ".log");
      var script =
          new ProcessBuilder(SCRIPT.toAbsolutePath().toString()).redirectError(stderrFile).start();
      script.getOutputStream().close();
      var folder =
          new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      int exitCode = script.waitFor();
      var stderr = Files.readString(stderrFile.toPath());
      Files.delete(stderrFile.toPath());
      if (exitCode != 0) {
        throw new IllegalStateException(SCRIPT + " failed: " + stderr);
      }
      return new ControlPlaneBinaries(Path.of(folder));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  String etcd() {
    return folder.resolve("etcd").toString();
  }

  String apiServer() {
    return folder.resolve("kube-apiserver").toString();
  }

  String controllerManager() {
    return folder.resolve("kube-controller-manager").toString();
  }

  /**
   * Returns Helm 3, unless QUORATE_HELM names a different program, such as the one that {@code
   * dev/install/helm-4} prints.
   */
  public Path helm() {
    return folder.resolve(Objects.requireNonNullElse(System.getenv("QUORATE_HELM"), "helm"));
  }
}

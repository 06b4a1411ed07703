package dev.quorate.backup.storage;

import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Writes Secrets as Kubernetes mounts them into a pod. */
final class MountedSecrets {
  private MountedSecrets() {}

  /** Returns a new directory in the folder. */
  static Path write(Path folder, Map<String, String> entries) throws IOException {
    var directory = Files.createTempDirectory(folder, "secret");
    for (var entry : entries.entrySet()) {
      Files.writeString(directory.resolve(entry.getKey()), entry.getValue());
    }
    return directory;
  }

  /** Writes the credentials of an {@link S3TestServer}, and a CA unless it is empty. */
  static Path forS3(Path folder, String caPem) throws IOException {
    return write(
        folder,
        Map.of(
            "AWS_ACCESS_KEY_ID", S3TestServer.USER,
            "AWS_SECRET_ACCESS_KEY", S3TestServer.PASSWORD,
            "ca.crt", caPem));
  }
}

package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.TaskJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a pod uses the current encryption key and corrects a node clock that is behind. */
class JobEnvironmentTest {
  @Test
  void keyIsReadFromTheCurrentContentOfTheSecret(@TempDir Path secret) throws IOException {
    var previous = "01".repeat(32);
    var next = "02".repeat(32);
    var environment =
        new JobEnvironment(
            Map.of(
                BackupEnvVar.KEY.variableName(),
                previous,
                BackupEnvVar.KEY_SECRET.variableName(),
                secret.toString()));
    assertThatIOException().isThrownBy(environment::key).withMessageContaining("keySecretName");

    Files.writeString(secret.resolve("key"), next + "\n" + previous + "\n");

    assertThat(environment.key().map(BackupKey::fingerprint))
        .contains(BackupKey.parse(next).fingerprint());
  }

  @Test
  void mountedKeyMustBeUtf8AndMayHaveAByteOrderMark(@TempDir Path secret) throws IOException {
    var text = "\uFEFF" + "01".repeat(32) + "\r\n";
    var environment =
        new JobEnvironment(Map.of(BackupEnvVar.KEY_SECRET.variableName(), secret.toString()));

    Files.writeString(secret.resolve("key"), text, StandardCharsets.UTF_16LE);
    assertThatIOException()
        .isThrownBy(environment::key)
        .withMessageContainingAll("keySecretName", "UTF-8");

    Files.writeString(secret.resolve("key"), text);
    assertThat(environment.key()).isPresent();
  }

  @Test
  void emptyKeyDoesNotTurnOffEncryption() throws IOException {
    var environment = new JobEnvironment(Map.of(BackupEnvVar.KEY.variableName(), ""));

    assertThatIOException().isThrownBy(environment::key).withMessageContaining("32 bytes");
    assertThat(new JobEnvironment(Map.of()).key()).isEmpty();
  }

  @Test
  void clockIsNeverBeforeThePodCreationTime() {
    var podCreatedAt = Instant.parse("2026-12-20T01:00:00Z");
    var task =
        new BackupTask("a", "ns/zk", "uid", null, null, null, null, null, null, podCreatedAt, null);
    var environment =
        new JobEnvironment(Map.of(BackupEnvVar.TASK.variableName(), TaskJson.write(task)));
    var later = podCreatedAt.plus(Duration.ofHours(1));

    assertThat(environment.clock(InstantSource.fixed(Instant.EPOCH)).instant())
        .isBetween(podCreatedAt, later);
    assertThat(environment.clock(InstantSource.fixed(later)).instant()).isEqualTo(later);
  }
}

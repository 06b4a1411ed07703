package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.model.job.ProxySecretKey;
import dev.quorate.model.job.S3SecretKey;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that Secrets work if they were created from files, as editors save them. */
class MountedSecretTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"%s", "%s\n", "\uFEFF%s\r\n"})
  void s3CredentialsAreReadFromAnyFormOfFile(String form) throws IOException {
    save(S3SecretKey.ACCESS_KEY_ID.key(), form.formatted("id"));
    save(S3SecretKey.SECRET_ACCESS_KEY.key(), form.formatted("secret"));
    var bucket =
        new S3Bucket(
            "backups",
            "us-east-1",
            Optional.empty(),
            false,
            Optional.of(directory),
            Optional.empty(),
            Optional.empty());

    var credentials =
        S3Credentials.of(bucket, BucketSecrets.read(bucket, List.of()))
            .provider()
            .resolveCredentials();

    assertThat(credentials.accessKeyId()).isEqualTo("id");
    assertThat(credentials.secretAccessKey()).isEqualTo("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "%s\n", "\uFEFF%s\r\n"})
  void proxyLoginIsReadFromAnyFormOfFile(String form) throws IOException {
    var url = "http://proxy.test:3128";
    save(ProxySecretKey.URL.key(), form.formatted(url));
    save(ProxySecretKey.USERNAME.key(), form.formatted("backup"));
    save(ProxySecretKey.PASSWORD.key(), form.formatted(" with spaces "));

    var access = new HttpProxy(URI.create(url), Optional.of(directory)).read();

    assertThat(access.user()).contains("backup");
    assertThat(access.password()).contains(" with spaces ");
  }

  /** Windows PowerShell writes UTF-16 with a byte order mark. */
  @ParameterizedTest
  @ValueSource(strings = {"x-UTF-16LE-BOM", "UTF-16LE", "UTF-16", "ISO-8859-1"})
  void entryInADifferentEncodingIsRejectedWithoutItsContent(String encoding) throws IOException {
    var url = "http://proxy.test:3128";
    save(ProxySecretKey.URL.key(), url);
    save(ProxySecretKey.USERNAME.key(), "backup");
    Files.writeString(directory.resolve("PROXY_PASSWORD"), "hünter2", Charset.forName(encoding));

    assertThatIOException()
        .isThrownBy(new HttpProxy(URI.create(url), Optional.of(directory))::read)
        .withMessageContainingAll("PROXY_PASSWORD", "proxy.secretName", "UTF-8")
        .withMessageNotContaining("nter2");
  }

  private void save(String key, String text) throws IOException {
    Files.writeString(directory.resolve(key), text);
  }
}

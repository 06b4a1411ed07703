package dev.quorate.artifacts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.testing.RequiresLinux;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which downloads {@code dev/member-image} accepts, with a mirror in a local folder. */
@RequiresLinux
class MemberImageDownloadTest {
  private static final Path SCRIPT = Path.of("dev/member-image.d/download").toAbsolutePath();

  /** {@code publish VERSION CONTENT SIGNER} adds a release to the mirror. */
  private static final String PUBLISH =
      """
      publish() {
        file=$PWD/zookeeper-$1/apache-zookeeper-$1-bin.tar.gz
        mkdir -p "${file%/*}" "apache-zookeeper-$2-bin/bin"
        touch "apache-zookeeper-$2-bin/bin/zkServer.sh"
        tar -czf "$file" "apache-zookeeper-$2-bin"
        sha512sum "$file" >"$file.sha512"
        gpg --batch --local-user "$3" --armor --detach-sign "$file"
      }
      """;

  @TempDir private static Path mirror;
  @TempDir private Path target;

  @BeforeAll
  static void publishReleases() throws Exception {
    assumeTrue(
        run("command -v gpg; command -v curl").endsWith("exit 0"), "gpg and curl are installed");
    assertThat(
            run(
                PUBLISH
                    + """
                    mkdir -m 700 "$GNUPGHOME"
                    for name in manager stranger revoked; do
                      gpg --batch --passphrase '' --quick-generate-key "$name@example.com" ed25519 sign
                    done
                    publish 3.9.7 3.9.7 manager
                    publish 3.9.6 3.9.6 stranger
                    publish 3.9.5 3.9.4 manager
                    publish 3.8.7 3.8.7 manager
                    echo changed >>"$file"
                    publish 3.8.6 3.8.6 manager
                    echo changed >>"$file"
                    sha512sum "$file" >"$file.sha512"
                    publish 3.8.5 3.8.5 revoked
                    sed 's/^:-/-/' $(grep -l revoked@ "$GNUPGHOME"/openpgp-revocs.d/*) | gpg --batch --import
                    for name in revoked manager; do gpg --armor --export "$name@example.com"; done >KEYS
                    """))
        .endsWith("exit 0");
  }

  @AfterAll
  static void stopAgent() throws Exception {
    run("gpgconf --kill gpg-agent");
  }

  @Test
  void signedReleaseIsUnpacked() throws Exception {
    assertThat(download("3.9.7")).contains("manager@example.com").endsWith("exit 0");
    assertThat(target.resolve("apache-zookeeper-3.9.7-bin/bin/zkServer.sh")).exists();
  }

  @Test
  void releaseThatTheFirstMirrorLacksComesFromTheSecond() throws Exception {
    var mirrors = "QUORATE_APACHE_MIRROR=\"file://$PWD/empty file://$PWD\"";
    var command = "%s '%s' 3.9.7 '%s'".formatted(mirrors, SCRIPT, target);

    assertThat(run(command)).contains("Verified").endsWith("exit 0");
  }

  @ParameterizedTest
  @CsvSource({
    "3.8.7, does not match its SHA-512 checksum",
    "3.8.6, has no valid signature",
    "3.9.6, has no valid signature",
    "3.8.5, has no valid signature",
    "3.9.5, does not contain ZooKeeper 3.9.5",
    "3.10.0, cannot download",
    "3.9.3, does not support",
    "3.8.4, does not support",
    "3.7.2, does not support"
  })
  void anyOtherDownloadIsRejected(String version, String message) throws Exception {
    assertThat(download(version)).contains(message).endsWith("exit 1");
    assertThat(Files.exists(target.resolve("apache-zookeeper-" + version + "-bin"))).isFalse();
  }

  private String download(String version) throws Exception {
    return run("'%s' %s '%s'".formatted(SCRIPT, version, target));
  }

  private static String run(String script) throws Exception {
    var builder =
        new ProcessBuilder("bash", "-ec", script)
            .directory(mirror.toFile())
            .redirectErrorStream(true);
    builder.environment().put("GNUPGHOME", mirror.resolve("gnupg").toString());
    builder.environment().put("QUORATE_APACHE_MIRROR", "file://" + mirror);
    builder.environment().put("QUORATE_APACHE_KEYS", "file://" + mirror.resolve("KEYS"));
    var process = builder.start();
    return new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor();
  }
}

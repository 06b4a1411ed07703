package dev.quorate.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigTest {
  private static final String VALID =
      """
      current-context: dev
      clusters:
      - name: dev
        cluster: {server: "https://127.0.0.1:6443"}
      contexts:
      - name: dev
        context: {cluster: dev, user: dev}
      users:
      - name: dev
        user:
          token: hunter2
      """;

  @TempDir private Path folder;

  private Path file(byte[] content) throws IOException {
    return Files.write(folder.resolve("config"), content);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'    token' | '\ttoken' | line 11, column 1 | TAB",
        "hunter2 | '\"hunter2' | line 12 | starts in line 11",
        "hunter2 | [hunter2] | line 11 | users[0].user.token must be a string",
        "'user:\n    token:' | 'user:' | line 10 | users[0].user must be a YAML object",
        "'users:\n- ' | 'users:\n  ' | line 9 | users must be a list",
      })
  void errorNamesTheLineAndTheProblemButNoCredential(
      String valid, String invalid, String line, String problem) throws IOException {
    var file = file(VALID.replace(valid, invalid).getBytes(UTF_8));

    assertThatThrownBy(() -> Kubeconfig.read(List.of(file)))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContainingAll(file.toString(), line, problem)
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " \n", "# nothing yet\n", "---\n", "null\n", "\uFEFF", "kind: Config\n"})
  void emptyFileIsReportedAsEmpty(String content) throws IOException {
    var file = file(content.getBytes(UTF_8));

    assertThatThrownBy(() -> Kubeconfig.read(List.of(file)).selectContext(Optional.empty()))
        .hasMessageContaining("is empty");
    assertThat(ApiAccess.missingConfigHint(Map.of("KUBECONFIG", file.toString())))
        .startsWith(file + " is empty");
  }

  @Test
  void filesFromWindowsAreRead() throws IOException {
    String text = "\uFEFF" + VALID.replace("\n", "\r\n");
    for (var charset : List.of(UTF_8, UTF_16LE)) {
      var resolvedContext =
          Kubeconfig.read(List.of(file(text.getBytes(charset)))).selectContext(Optional.empty());
      assertThat(resolvedContext.user().entry().getToken()).isEqualTo("hunter2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://api_server:6443", "https://127.0.0.1:port", "https:///api"})
  void serverWithoutAValidHostIsReported(String server) {
    assertThatThrownBy(() -> findAccess(VALID.replace("https://127.0.0.1:6443", server)))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContainingAll("Cluster dev", "server field", "https://host:port");
  }

  @Test
  void malformedProxyUrlIsReportedWithItsFieldAndCluster() {
    var content = VALID.replace("{server:", "{proxy-url: 'http://proxy example', server:");

    assertThatThrownBy(() -> findAccess(content))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContainingAll(
            "The proxy-url of kubeconfig cluster dev is not a valid URL", "http://host:port");
  }

  @RequiresPosix
  @ParameterizedTest
  @ValueSource(strings = {"tomorrow", "2026-12-20 09:14:00", "1797758040"})
  void malformedExpirationTimestampOfAnExecPluginIsReported(String timestamp) {
    assertThatThrownBy(() -> findAccess(withPluginOutput(execCredential(timestamp))))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContainingAll(
            "user dev", "status.expirationTimestamp", timestamp, "RFC 3339", "fix the plugin")
        .hasMessageNotContaining("hunter2");
  }

  @RequiresPosix
  @ParameterizedTest
  @ValueSource(strings = {"2026-12-20T09:14:00Z", "2026-12-20T10:14:00.5+01:00"})
  void validExpirationTimestampIsAccepted(String timestamp) throws IOException {
    assertThat(findAccess(withPluginOutput(execCredential(timestamp)))).isPresent();
  }

  @RequiresPosix
  @Test
  void execPluginOutputThatIsNotJsonIsNotQuoted() {
    assertThatThrownBy(() -> findAccess(withPluginOutput("hunter2")))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContaining("its output is not valid JSON")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "client-certificate-data, hunter2=x",
    "client-key-data, hunter2=x",
    "client-key-data, -----BEGIN hunter2-----"
  })
  void invalidBase64IsReportedWithItsFieldButNotQuoted(String field, String value) {
    var content = VALID.replace("token: hunter2", "%s: '%s'".formatted(field, value));

    assertThatThrownBy(() -> findAccess(content))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContainingAll("dev", field, "not valid base64", "encode the whole PEM file")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void unreadableCaFileForAnExecPluginIsReported() throws IOException {
    var content =
        withPluginOutput("")
            .replace("command: cat", "provideClusterInfo: true, command: cat")
            .replace("{server:", "{certificate-authority: missing.crt, server:");

    assertThatThrownBy(() -> findAccess(content))
        .isInstanceOf(ApiAccessException.class)
        .hasMessageContainingAll(
            "provideClusterInfo", "certificate-authority", "missing.crt", "Check its path");
  }

  private static String execCredential(String expirationTimestamp) {
    return """
    {"apiVersion": "client.authentication.k8s.io/v1",
     "status": {"token": "hunter2", "expirationTimestamp": "%s"}}
    """
        .formatted(expirationTimestamp);
  }

  /** Returns a kubeconfig whose exec plugin prints the given text. */
  private String withPluginOutput(String output) throws IOException {
    var file = Files.writeString(folder.resolve("output"), output);
    return VALID.replace(
        "token: hunter2",
        "exec: {apiVersion: client.authentication.k8s.io/v1, command: cat, args: ['%s']}"
            .formatted(file));
  }

  /** Resolves the settings only. No connection is opened. */
  private Optional<ApiAccess> findAccess(String kubeconfig) throws IOException {
    var environment = Map.of("KUBECONFIG", file(kubeconfig.getBytes(UTF_8)).toString());
    return ApiAccess.find(ApiAccess.Overrides.none(), environment, Clock.systemUTC());
  }
}

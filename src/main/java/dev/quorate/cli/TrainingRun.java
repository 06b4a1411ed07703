package dev.quorate.cli;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.TunnelRoutes;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.text.ColorMode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Runs the most frequent commands against a {@link TrainingApiServer}, while the JVM records what
 * they need for its ahead-of-time cache. {@code libexec/aot-cache.sh} starts it. It reads neither
 * the user's kubeconfig nor the environment.
 */
public final class TrainingRun {
  /** The training has the lowest priority, so its requests are slow on a busy machine. */
  private static final String LONG_TIMEOUT = " --request-timeout 10m";

  private static final List<String> COMMANDS =
      List.of(
          "--help",
          "generate-completion",
          "status" + LONG_TIMEOUT,
          "status zk -n default" + LONG_TIMEOUT,
          "status zk -o json" + LONG_TIMEOUT,
          "doctor zk" + LONG_TIMEOUT);

  private TrainingRun() {}

  /**
   * Runs the commands. The argument is a key store with a temporary certificate for the server. It
   * comes from keytool, because with a reference to Bouncy Castle in the cache, the JVM would
   * verify that library's signed jar at every start.
   */
  public static void main(String[] args) throws Exception {
    Main.configureLibraries();
    var password = "training".toCharArray();
    var keys = KeyStore.getInstance(new File(args[0]), password);
    var certificate = encode("CERTIFICATE", keys.getCertificate("training").getEncoded());
    var key = encode("PRIVATE KEY", keys.getKey("training", password).getEncoded());
    var tls =
        new ConfigBuilder(Config.empty())
            .withClientCertData(certificate)
            .withClientKeyData(key)
            .build();
    var kubeconfig = Files.createTempFile(Path.of(""), "kubeconfig", "");
    try (var server = new TrainingApiServer(SSLUtils.sslContext(tls), Main.CLOCK)) {
      Files.writeString(kubeconfig, kubeconfig(server.url(), certificate, key));
      for (var command : COMMANDS) {
        int code = Main.run(Map.of("KUBECONFIG", kubeconfig.toString()), command.split(" ", -1));
        // If the Lease arrives late, doctor reports that no operator is active.
        boolean hasFoundProblems = command.startsWith("doctor") && code == ExitCode.PROBLEMS;
        if (code != ExitCode.OK && !hasFoundProblems) {
          throw new IllegalStateException("the training command failed: " + command);
        }
      }
    } finally {
      Files.delete(kubeconfig);
    }
    loadHttpClient();
    for (var program : List.of("quorate", "kubectl zk")) {
      saveHelp(program, ColorMode.PLAIN);
      saveHelp(program, ColorMode.COLOURED);
    }
  }

  /** The launcher prints these files without starting a JVM. */
  private static void saveHelp(String program, ColorMode mode) throws IOException {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    boolean hasColors = mode == ColorMode.COLOURED;
    var context =
        new CommandContext(out, out, Main.CLOCK, Map.of(), hasColors, new TunnelRoutes(), _ -> {});
    QuorateCommand.of(program, context).execute("--help");
    Files.writeString(Path.of(program + (hasColors ? ".color" : ".plain")), text.toString());
  }

  private static String kubeconfig(String server, String certificate, String key) {
    return """
    current-context: training
    contexts: [{name: training, context: {cluster: training, user: training}}]
    clusters:
      - name: training
        cluster: {server: "%1$s", certificate-authority-data: %2$s}
    users:
      - name: training
        user: {token: training, client-certificate-data: %2$s, client-key-data: %3$s}
    """
        .formatted(server, certificate, key);
  }

  /** Encodes a certificate or a key as in a kubeconfig. */
  private static String encode(String type, byte[] content) {
    var base64 = Base64.getEncoder();
    var pem =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(type, base64.encodeToString(content));
    return base64.encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
  }

  /** The imitation does not speak HTTP/2, which real API servers do. */
  private static void loadHttpClient() throws IOException {
    var root = Path.of(URI.create("jrt:/java.net.http"));
    try (var files = Files.walk(root)) {
      files
          .map(file -> root.relativize(file).toString())
          .filter(file -> file.startsWith("jdk/") && file.endsWith(".class"))
          .map(file -> file.replace(".class", "").replace('/', '.'))
          .forEach(name -> Class.forName(HttpClient.class.getModule(), name));
    }
  }
}

package dev.quorate.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.local.api.subresource.PodRuntime;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Ready pods in the namespace {@code default}, whose servers give recorded responses. */
final class FakeServers implements MemberRoutes, PodRuntime {
  private static final Path RECORDINGS = Path.of("src/test/resources/zookeeper/words/3.9.7");
  private static final Pattern RECORDED_HOST = Pattern.compile("127\\.0\\.0\\.(\\d)(?=:2888)");

  private final KubernetesClient client;
  private final Map<String, String> recordings = new ConcurrentHashMap<>();
  private volatile String zooCfg = "";
  private volatile String configVersion = "0";
  private volatile String hosts = "127.0.0.%d";

  FakeServers(ApiServerFixture served) {
    client = served.client();
    served.server().setPodRuntime(this);
  }

  /** Creates a pod that mounts the PVC {@code data-NAME}. */
  void start(String name, Map<String, String> labels, String recording) {
    var pod =
        Yaml.parse(
            Pod.class,
            "{metadata: {name: %1$s, namespace: default}, spec: {containers: [{name: zookeeper, image: a}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-%1$s}}]}}",
            name);
    pod.getMetadata().setLabels(labels);
    answerAs(name, recording);
    var created = client.resource(pod).create();
    created.setStatus(
        Yaml.parse(
            PodStatus.class,
            "{phase: Running, podIP: 127.0.0.1, conditions: [{type: Ready, status: 'True'}], containerStatuses: [{name: zookeeper, ready: true, restartCount: 0, state: {running: {}}}]}"));
    client.resource(created).updateStatus();
  }

  void answerAs(String pod, String recording) {
    recordings.put(pod, recording);
  }

  /** Sets the zoo.cfg that {@code exec} finds in every pod. */
  void setZooCfg(String text) {
    zooCfg = text;
  }

  /** Lets the servers report what they do after an election with dynamic reconfiguration. */
  void reportDynamicConfiguration() {
    configVersion = "100000000";
  }

  /** Lets the servers report a static server list, with this format for the host of server N. */
  void reportStaticConfiguration(String hostFormat) {
    configVersion = "0";
    hosts = hostFormat;
  }

  @Override
  public Optional<Path> findLogFile(
      String namespace, String pod, String container, boolean previous) {
    return Optional.empty();
  }

  @Override
  public Optional<Process> exec(
      String namespace, String pod, String container, List<String> command) throws IOException {
    String output = zooCfg.isEmpty() ? "" : "-server\n-- configuration\n" + zooCfg;
    return Optional.of(new ProcessBuilder("printf", "%s", output).start());
  }

  @Override
  public Route open(KubernetesClient ignored, String namespace, PodSummary pod, int port) {
    try {
      var socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
      Thread.startVirtualThread(() -> serve(socket, pod.name()));
      return new LocalRoute(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void serve(ServerSocket socket, String pod) {
    while (!socket.isClosed()) {
      try (var connection = socket.accept()) {
        String word = new String(connection.getInputStream().readNBytes(4), US_ASCII);
        if (word.matches("srvr|conf|mntr")) {
          connection.getOutputStream().write(respond(pod, word).getBytes(US_ASCII));
        }
      } catch (IOException _) {
        // The command has closed the connection or the route.
      }
    }
  }

  private String respond(String pod, String word) throws IOException {
    String recorded = Files.readString(RECORDINGS.resolve(recordings.get(pod), word + ".txt"));
    return RECORDED_HOST
        .matcher(recorded.replaceFirst("server\\.101=.*\n", ""))
        .replaceAll(host -> hosts.formatted(Integer.parseInt(host.group(1))))
        .replace("version=100000000", "version=" + configVersion);
  }

  private record LocalRoute(ServerSocket socket) implements Route {
    @Override
    public String host() {
      return socket.getInetAddress().getHostAddress();
    }

    @Override
    public int port() {
      return socket.getLocalPort();
    }

    @Override
    public Optional<String> failure() {
      return Optional.empty();
    }

    @Override
    public void close() {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

package dev.quorate.cli.adopt.source;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.session.DigestMd5Login;
import dev.quorate.zookeeper.znode.AclSample;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Reads one {@link SourceEnsemble}: its Kubernetes objects, its settings and its servers' reports.
 */
public final class SourceEnsembleReader {
  private static final String COPY_BY_HAND =
      "Compare the manifest with the servers' zoo.cfg and JVM options. Members need the same jute.maxbuffer and"
          + " extendedTypesEnabled in spec.config, and enough spec.jvm.heap and spec.storage.";

  private final KubernetesClient client;
  private final String namespace;
  private final SourcePods pods;
  private final List<String> unread = new ArrayList<>();

  public SourceEnsembleReader(ApiConnection apiConnection, SourcePods pods) {
    this.client = apiConnection.client();
    this.namespace = apiConnection.namespace();
    this.pods = pods;
  }

  /** Reads a StatefulSet. Throws if it does not exist or is already managed by Quorate. */
  public static StatefulSet requireUnmanagedStatefulSet(
      KubernetesClient client, String namespace, String name) {
    var statefulSet = client.apps().statefulSets().inNamespace(namespace).withName(name).get();
    return requireUnmanaged(statefulSet, namespace, name);
  }

  private static StatefulSet requireUnmanaged(
      StatefulSet statefulSet, String namespace, String name) {
    if (statefulSet == null) {
      throw new CommandException(
          ("There is no StatefulSet %s in namespace %s. To list all"
                  + " StatefulSets: kubectl get statefulsets -A")
              .formatted(name, namespace));
    }
    if (Labels.MANAGER.equals(statefulSet.getMetadata().getLabels().get(Labels.MANAGED_BY))) {
      throw new CommandException(
          "Quorate already manages %s in namespace %s. To see its status: %s"
              .formatted(
                  name,
                  namespace,
                  ShellLine.format("kubectl zk status %s -n %s", name, namespace)));
    }
    return statefulSet;
  }

  /** Returns the plaintext client port in these settings. */
  public static int clientPort(ServerSettings settings) {
    return (int) ConfReport.number(settings.config(), "clientPort").orElse(ServerLine.CLIENT_PORT);
  }

  /**
   * Reads the ensemble that the StatefulSet or the Deployment with this name runs.
   *
   * @param targetNamespace the namespace of the new ZookeeperCluster
   */
  public SourceEnsemble read(String name, String targetNamespace) {
    var found = client.apps().statefulSets().inNamespace(namespace).withName(name).get();
    var deployment = found == null ? findDeployment(name) : Optional.<StatefulSet>empty();
    var statefulSet = deployment.orElseGet(() -> requireUnmanaged(found, namespace, name));
    var objects = new SourceObjectsReader(client, statefulSet, unread).read(targetNamespace);
    var podNames = podNames(objects);
    var process =
        ServerProcess.read(target(statefulSet, podNames.stream().findFirst().orElse(name + "-0")));
    var settings = process.ifKnown().orElseGet(objects.template()::read);
    int port = clientPort(settings);
    Map<String, Probed<SourceServer>> members = new TreeMap<>();
    podNames.forEach(pod -> members.put(pod, pods.query(pod(pod), port, this::probe)));
    var acls = firstServing(members).map(pod -> pods.query(pod(pod), port, this::readAcls));
    var credentials = SourceCredentials.NONE;
    if (process instanceof Probed.Unknown<?>(String reason)) {
      credentials = unknownCredentials(reason);
    } else if (!settings.securityKeys().isEmpty() && !members.isEmpty()) {
      credentials = readCredentials(statefulSet, members, port);
    }
    return build(
        name,
        SourceInstaller.of(statefulSet),
        settings,
        Optional.of(objects),
        members,
        acls,
        credentials);
  }

  /** Returns a Deployment in the form of a StatefulSet. */
  private Optional<StatefulSet> findDeployment(String name) {
    return readDeployment(name)
        .map(deployment ->
            new StatefulSetBuilder()
                .withKind(SourceObjects.DEPLOYMENT)
                .withMetadata(deployment.getMetadata())
                .withNewSpec()
                .withReplicas(deployment.getSpec().getReplicas())
                .withSelector(deployment.getSpec().getSelector())
                .withTemplate(deployment.getSpec().getTemplate())
                .endSpec()
                .build());
  }

  /** A user who may not read Deployments has more likely mistyped the name of a StatefulSet. */
  private Optional<Deployment> readDeployment(String name) {
    try {
      return Optional.ofNullable(
          client.apps().deployments().inNamespace(namespace).withName(name).get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private List<String> podNames(SourceObjects objects) {
    var statefulSet = objects.statefulSet();
    if (objects.isDeployment()) {
      var selected =
          client
              .pods()
              .inNamespace(namespace)
              .withLabelSelector(statefulSet.getSpec().getSelector());
      return selected.list().getItems().stream().map(pod -> pod.getMetadata().getName()).toList();
    }
    return IntStream.range(0, objects.replicas())
        .mapToObj(n -> statefulSet.getMetadata().getName() + "-" + (objects.firstOrdinal() + n))
        .toList();
  }

  private SourceCredentials readCredentials(
      StatefulSet statefulSet, Map<String, Probed<SourceServer>> members, int port) {
    var servers =
        members.keySet().stream()
            .map(pod -> target(statefulSet, pod))
            .map(target ->
                new SourceCredentialsReader.Server(
                    target.pod(),
                    ServerProcess.read(target),
                    path -> ServerProcess.readFile(target, path)))
            .toList();
    var pod = pod(firstServing(members).orElse(servers.getFirst().pod()));
    return SourceCredentialsReader.read(
        servers,
        (login, password) ->
            pods.query(pod, port, (host, local) -> logIn(login, password, host, local))
                .map(DigestMd5Login.Result.ACCEPTED::equals));
  }

  private MemberScript.Target target(StatefulSet statefulSet, String pod) {
    return new MemberScript.Target(
        client, namespace, pod, StatefulSetSettings.serverContainer(statefulSet).getName());
  }

  /**
   * Reads an ensemble outside of Kubernetes by querying its servers directly.
   *
   * @param addresses the addresses of the servers, as in a connect string
   */
  public SourceEnsemble read(String name, List<String> addresses) {
    Map<String, Probed<SourceServer>> members = new TreeMap<>();
    addresses.stream()
        .map(SourceEnsembleReader::parseAddress)
        .forEach(server -> members.put(server.address(), probe(server.host(), server.number())));
    unread.add("External servers report only a few of their settings. " + COPY_BY_HAND);
    var serving = firstServing(members).map(SourceEnsembleReader::parseAddress);
    return build(
        name,
        SourceInstaller.MACHINES,
        ServerSettings.of(Map.of(), List.of()),
        Optional.empty(),
        members,
        serving.map(server -> readAcls(server.host(), server.number())),
        SourceCredentials.unusable(serving.flatMap(this::findSasl).stream().toList()));
  }

  private Optional<String> findSasl(ServerLine.ClientPort server) {
    return switch (logIn("quorate-adopt-check", "none", server.host(), server.number())) {
      case Probed.Unknown<?>(String reason) ->
          Optional.of("It is unknown whether the source uses SASL: " + reason + ". Try again.");
      case Probed.Known<?>(var result) ->
          Optional.of(
                  "The source offers SASL. Disable it, or migrate offline (docs/how-to/migrate.md#migrate-offline).")
              .filter(_ -> result != DigestMd5Login.Result.NO_SASL);
    };
  }

  private Probed<DigestMd5Login.Result> logIn(String user, String password, String host, int port) {
    var login = new DigestMd5Login(user, password);
    return ServerFactsReader.toProbed(login.tryAt(host, port, pods.timeout()));
  }

  private static ServerLine.ClientPort parseAddress(String address) {
    return ServerLine.ClientPort.parse(
            address.matches(".*:\\d+") ? address : address + ":" + ServerLine.CLIENT_PORT)
        .orElseThrow(() ->
            new CommandException(
                "--servers: %s is not a valid address. Use HOST:PORT, such as zk1.example.com:2181."
                    .formatted(address)));
  }

  private Pod pod(String name) {
    return client.pods().inNamespace(namespace).withName(name).get();
  }

  /** The pod template does not show what start scripts and Secrets add. */
  private static SourceCredentials unknownCredentials(String reason) {
    return SourceCredentials.unusable(
        List.of(
            ("The source may use SASL or TLS, because its settings could not be read with exec (%s). Run the command with permission"
                    + " for pods/exec. If the source uses neither, you can apply the output of adopt check --manifest yourself instead. %s")
                .formatted(reason, COPY_BY_HAND)));
  }

  private static Optional<String> firstServing(Map<String, Probed<SourceServer>> members) {
    return members.keySet().stream()
        .filter(name -> members.get(name).ifKnown().isPresent())
        .findFirst();
  }

  private Probed<SourceServer> probe(String host, int port) {
    return SourceServer.probe(host, port, pods.timeout());
  }

  private Probed<AclSample> readAcls(String host, int port) {
    return ServerFactsReader.toProbed(AclSample.read(host, port, pods.timeout()));
  }

  private SourceEnsemble build(
      String name,
      SourceInstaller installer,
      ServerSettings settings,
      Optional<SourceObjects> objects,
      Map<String, Probed<SourceServer>> members,
      Optional<Probed<AclSample>> acls,
      SourceCredentials credentials) {
    if (acls.orElse(null) instanceof Probed.Unknown<AclSample>(String reason)) {
      unread.add("It is unknown whether znodes have sasl ACLs: " + reason + ".");
    }
    var sample = acls.flatMap(Probed::ifKnown).orElse(new AclSample(List.of(), List.of()));
    if (!sample.denied().isEmpty() && !credentials.hasSasl()) {
      unread.add(
          "The ACLs of %s require a login. If they or any deeper ACLs use the sasl scheme, clients will get NoAuth."
              .formatted(String.join(", ", sample.denied())));
    }
    var reported =
        firstServing(members)
            .flatMap(server -> members.get(server).ifKnown())
            .map(SourceServer::settings)
            .orElse(Map.of());
    return new SourceEnsemble(
        namespace,
        name,
        installer,
        settings.withOverrides(reported),
        objects,
        members,
        sample,
        credentials,
        List.copyOf(unread));
  }
}

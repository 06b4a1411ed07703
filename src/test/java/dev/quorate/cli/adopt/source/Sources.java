package dev.quorate.cli.adopt.source;

import dev.quorate.cli.adopt.AdoptionCheck;
import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.DataSize;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.testing.SourceKind;
import dev.quorate.testing.Yaml;
import dev.quorate.zookeeper.znode.AclSample;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a serving source {@code zk} in the namespace {@code ns} from the imitations that the
 * end-to-end tests run. Its servers have a static configuration and answer only {@code srvr}.
 */
public final class Sources {
  public static final KubernetesSerialization JSON = new KubernetesSerialization();

  private final SourceKind kind;
  private final List<HasMetadata> objects = new ArrayList<>();
  private Optional<ServerSettings> process = Optional.empty();
  private Optional<GenericKubernetesResource> pravegaResource = Optional.empty();
  private AclSample acls = new AclSample(List.of(), List.of());
  private DataSize data = new DataSize(10, 0, 0);
  private String version = "3.9.5";
  private String hosts = "zk-%d.zk-headless.ns%s";
  private String notServing = "";
  private ServerMode firstMode = ServerMode.LEADER;
  private int serversElsewhere;
  private boolean prepared;
  private boolean hasUnsupportedServerLine;
  private final Map<String, byte[]> files = new TreeMap<>();
  private Probed<Boolean> loginResult = Probed.known(true);

  private Sources(SourceKind kind) {
    this.kind = kind;
    Stream.of(kind.manifests("ns", "zk").replace(", @OWNER@", "").split("(?m)^---\n"))
        .forEach(this::with);
  }

  public static Sources of(SourceKind kind) {
    return new Sources(kind);
  }

  /** Returns a source that consists only of the objects in one manifest file. */
  public static Sources handWritten(SourceKind kind, String file) {
    var source = new Sources(kind);
    source.objects.clear();
    Stream.of(kind.manifest(file, "ns", "zk").split("(?m)^---\n")).forEach(source::with);
    return source;
  }

  /** Returns a source whose start script is in a ConfigMap, with one text replaced. */
  public static Sources withStartScript(String text, String replacement) {
    var source = new Sources(SourceKind.OFFICIAL_IMAGE);
    Stream.of(
            source
                .kind
                .manifest("start-script", "ns", "zk")
                .replace(text, replacement)
                .split("(?m)^---\n"))
        .forEach(source::with);
    return source;
  }

  /** Adds an object, with the defaults that matter here. */
  public Sources with(String yaml) {
    HasMetadata object = JSON.unmarshal("---\n" + yaml);
    object
        .getMetadata()
        .setNamespace(Optional.ofNullable(object.getMetadata().getNamespace()).orElse("ns"));
    if (object instanceof Service service && service.getSpec().getType() == null) {
      service.getSpec().setType("ClusterIP");
    }
    objects.removeIf(other ->
        other.getKind().equals(object.getKind())
            && other.getMetadata().getName().equals(object.getMetadata().getName()));
    objects.add(object);
    return this;
  }

  public StatefulSet statefulSet() {
    return ofType(StatefulSet.class).findFirst().orElseThrow();
  }

  public Sources edit(Consumer<StatefulSet> change) {
    change.accept(statefulSet());
    return this;
  }

  public Sources server(Consumer<Container> change) {
    return edit(statefulSet -> change.accept(StatefulSetSettings.serverContainer(statefulSet)));
  }

  public Sources env(String name, String value) {
    return server(container -> {
      container.getEnv().removeIf(variable -> variable.getName().equals(name));
      container.getEnv().add(new EnvVar(name, value, null));
    });
  }

  /** Merges fields into the pod spec. */
  public Sources pod(String yaml) {
    return edit(statefulSet -> {
      var template = statefulSet.getSpec().getTemplate();
      Map<Object, Object> fields =
          new TreeMap<>(JSON.<Map<?, ?>>convertValue(template.getSpec(), castMap()));
      fields.putAll(Yaml.parse(castMap(), yaml));
      template.setSpec(JSON.convertValue(fields, template.getSpec().getClass()));
    });
  }

  @SuppressWarnings("unchecked") // There is no class literal for a generic type.
  private static Class<Map<?, ?>> castMap() {
    return (Class<Map<?, ?>>) (Class<?>) Map.class;
  }

  /** Sets what the running server has, in addition to its directories. */
  public Sources process(String commandLine, String zooCfg) {
    var fromTemplate = template().read();
    String directories =
        "dataDir=%s\ndataLogDir=%s\n".formatted(fromTemplate.dataDir(), fromTemplate.dataLogDir());
    process =
        ServerProcess.parse(
                commandLine.replace(' ', '\n') + "\n-- configuration\n" + directories + zooCfg)
            .ifKnown();
    return this;
  }

  /** Adds a file to all servers, or to one if the path starts with a pod name and a colon. */
  public Sources file(String path, byte[] content) {
    files.put(path, content);
    return this;
  }

  public Sources file(String path, String text) {
    return file(path, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Sets what the servers answer to each login. */
  public Sources loginResult(Probed<Boolean> result) {
    loginResult = result;
    return this;
  }

  private SourceCredentials credentials() {
    if (process.orElseGet(template()::read).securityKeys().isEmpty()) {
      return SourceCredentials.NONE;
    }
    var settings = process.map(Probed::known).orElse(Probed.unknown("exec is forbidden"));
    return SourceCredentialsReader.read(
        Stream.of("zk-0", "zk-1")
            .map(pod ->
                new SourceCredentialsReader.Server(
                    pod,
                    settings,
                    path ->
                        Optional.ofNullable(files.getOrDefault(pod + ":" + path, files.get(path)))
                            .orElseThrow(() -> new IOException(path + " does not exist"))))
            .toList(),
        (_, _) -> loginResult);
  }

  public Sources pravegaResource(String yaml) {
    pravegaResource = Optional.of(Yaml.parse(GenericKubernetesResource.class, yaml));
    return this;
  }

  public Sources acls(List<String> withSasl, List<String> denied) {
    acls = new AclSample(withSasl, denied);
    return this;
  }

  public Sources data(DataSize size) {
    data = size;
    return this;
  }

  public Sources version(String release) {
    version = release;
    return this;
  }

  /** Sets the format of the host names in the server list. */
  public Sources hosts(String format) {
    hosts = format;
    return this;
  }

  public Sources prepared() {
    prepared = true;
    return this;
  }

  /** Leaves one of three servers in the StatefulSet, as if each had its own. */
  public Sources onlyOnePod(ServerMode mode) {
    firstMode = mode;
    serversElsewhere = 2;
    return edit(statefulSet -> statefulSet.getSpec().setReplicas(1));
  }

  public Sources notServing(String pod) {
    notServing = pod;
    return this;
  }

  public Sources withUnsupportedServerLine() {
    hasUnsupportedServerLine = true;
    return this;
  }

  StatefulSetSettings template() {
    return new StatefulSetSettings(
        statefulSet(),
        name ->
            ofType(ConfigMap.class)
                .filter(map -> map.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getData());
  }

  public AdoptionCheck check() {
    return checkWithImage("");
  }

  public AdoptionCheck checkWithImage(String image) {
    var source = build();
    return AdoptionCheck.of(source, AdoptionMode.of(source), image, JSON, Instant.now());
  }

  public AdoptionCheck checkMigrationTo(String target) {
    var source = build();
    return AdoptionCheck.of(
        source, AdoptionMode.migrateTo(source, target), "", JSON, Instant.now());
  }

  private SourceEnsemble build() {
    int replicas = statefulSet().getSpec().getReplicas();
    Map<String, Probed<SourceServer>> members = new TreeMap<>();
    for (int n = 0; n < replicas; n++) {
      var mode = n == 0 ? firstMode : ServerMode.FOLLOWER;
      members.put(
          "zk-" + n,
          Probed.known(
              new SourceServer(
                  version,
                  kind == SourceKind.STANDALONE ? ServerMode.STANDALONE : mode,
                  hasUnsupportedServerLine
                      ? Probed.unknown("unsupported line")
                      : Probed.known(membership(replicas + serversElsewhere)),
                  prepared,
                  Map.of(),
                  data)));
    }
    members.computeIfPresent(notServing, (_, _) -> Probed.unknown("its pod is terminating"));
    var sourceObjects =
        new SourceObjects(
            template(),
            SourceOwner.of(statefulSet(), List.of()),
            pravegaResource,
            pvcs(),
            false,
            objects);
    return new SourceEnsemble(
        "ns",
        "zk",
        SourceInstaller.of(statefulSet()),
        process.orElseGet(template()::read),
        Optional.of(sourceObjects),
        members,
        acls,
        credentials(),
        List.of());
  }

  private SourceMembership membership(int replicas) {
    int firstId = kind == SourceKind.CLOUD_PIRATES ? 0 : 1;
    String domain = kind == SourceKind.OFFICIAL_IMAGE ? "" : ".svc.cluster.local";
    return SourceMembership.parse(
            IntStream.range(0, replicas)
                    .mapToObj(n ->
                        "server.%d=%s:2888:3888\n"
                            .formatted(firstId + n, hosts.formatted(n, domain)))
                    .collect(Collectors.joining())
                + (kind == SourceKind.WEIGHTED && !prepared ? "group.1=1:2:3\nweight.1=10\n" : "")
                + (prepared ? "version=100000000" : "version=0"))
        .orElseThrow();
  }

  private List<PersistentVolumeClaim> pvcs() {
    return statefulSet().getSpec().getVolumeClaimTemplates().stream()
        .map(claim ->
            claim
                .edit()
                .editMetadata()
                .withName(claim.getMetadata().getName() + "-zk-0")
                .endMetadata()
                .build())
        .toList();
  }

  private <T> Stream<T> ofType(Class<T> type) {
    return objects.stream().filter(type::isInstance).map(type::cast);
  }
}

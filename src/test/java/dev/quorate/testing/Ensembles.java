package dev.quorate.testing;

import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.TlsMetrics;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.ApprovalSettings;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.ClientServiceSettings;
import dev.quorate.model.spec.CommonMetadata;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.model.spec.JvmSettings;
import dev.quorate.model.spec.LoggingSettings;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.model.spec.MaintenanceWindows;
import dev.quorate.model.spec.NetworkAccess;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.model.spec.PodSettings;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds validated ensembles for tests. {@code Ensembles.of(3)} has all defaults except TLS between
 * members, which would add certificates to every observed state. Further calls override them, for
 * example {@code Ensembles.of(5).version("3.8.6").build()}.
 */
public final class Ensembles {
  public static final String UID = "6f0c1d3e-0000-4000-8000-000000000001";

  private String name = "zk";
  private String namespace = "ns";
  private String uid = UID;
  private EnsembleOrigin ensembleOrigin = EnsembleOrigin.CREATED_BY_OPERATOR;
  private ZooKeeperVersion version = new ZooKeeperVersion(3, 9, 5);
  private Optional<String> image = Optional.empty();
  private final int voters;
  private boolean memberTls;
  private Optional<Instant> renewCasAt = Optional.empty();
  private final SortedMap<String, String> config = new TreeMap<>();
  private JvmSettings jvmSettings = new JvmSettings(512, List.of());
  private LoggingSettings loggingSettings =
      new LoggingSettings(LogLevel.INFO, LogFormat.TEXT, new TreeMap<String, LogLevel>());
  private StorageSettings storageSettings = persistent("10Gi");
  private ClientServiceSettings clientServiceSettings =
      sharedService("ClusterIP", new TreeMap<>(), new TreeMap<>());
  private Optional<TlsSettings> tlsSettings = Optional.empty();
  private AuthSettings auth = AuthSettings.NONE;
  private Optional<NetworkAccess> access = Optional.empty();
  private Optional<RestoreSource> restoreSource = Optional.empty();
  private Optional<NewHistoryRequest> newHistoryRequest = Optional.empty();
  private SortedSet<String> allowedNamespaces = new TreeSet<>();
  private PodSettings pod = PodSettingsBuilder.plain().build();
  private int observers;
  private Ensemble.Rollout rollout =
      new Ensemble.Rollout(false, 0, 900, MaintenanceWindows.ALWAYS, true);
  private final SortedMap<String, Double> thresholds = new TreeMap<>();
  private Optional<Duration> probeInterval = Optional.empty();
  private CommonMetadata commonMetadata = CommonMetadata.NONE;
  private boolean paused;
  private boolean stopped;
  private boolean layoutConfirmed;
  private Optional<String> restartAt = Optional.empty();
  private ApprovalSettings approvalSettings = ApprovalSettings.NOT_REQUIRED;

  private Ensembles(int voters) {
    this.voters = voters;
  }

  /**
   * Starts building the ensemble {@code ns/zk} with the given number of voters and all defaults.
   */
  public static Ensembles of(int voters) {
    return new Ensembles(voters);
  }

  /** Returns an ensemble with three voters and all defaults. */
  public static Ensemble three() {
    return of(3).build();
  }

  public Ensembles withName(String newName) {
    name = newName;
    return this;
  }

  public Ensembles commonLabel(String key, String value) {
    commonMetadata = new CommonMetadata(new TreeMap<>(Map.of(key, value)), new TreeMap<>());
    return this;
  }

  public Ensembles inNamespace(String newNamespace) {
    namespace = newNamespace;
    return this;
  }

  public Ensembles uid(String newUid) {
    uid = newUid;
    return this;
  }

  /** Marks the ensemble as adopted from another operator. */
  public Ensembles adopted() {
    return withOrigin(
        new EnsembleOrigin(
            ServerIdMapping.DEFAULT, Optional.of(Adoption.FROM_PRAVEGA), Optional.empty()));
  }

  /**
   * Sets the origin of an ensemble that already ran before, in this Kubernetes cluster or
   * elsewhere.
   */
  public Ensembles withOrigin(EnsembleOrigin source) {
    ensembleOrigin = source;
    return this;
  }

  public Ensembles withProbeInterval(Duration interval) {
    probeInterval = Optional.of(interval);
    return this;
  }

  public Ensembles version(String release) {
    version = ZooKeeperVersion.parse(release).orElseThrow();
    return this;
  }

  public Ensembles image(String reference) {
    image = Optional.of(reference);
    return this;
  }

  public Ensembles config(String key, String value) {
    config.put(key, value);
    return this;
  }

  public Ensembles jvm(int heapMebibytes, String... options) {
    jvmSettings = new JvmSettings(heapMebibytes, List.of(options));
    return this;
  }

  public Ensembles logging(LoggingSettings newLogging) {
    loggingSettings = newLogging;
    return this;
  }

  public Ensembles storage(StorageSettings newStorage) {
    storageSettings = newStorage;
    return this;
  }

  public Ensembles ephemeral() {
    return storage(new StorageSettings.Ephemeral());
  }

  public Ensembles layoutConfirmed() {
    layoutConfirmed = true;
    return this;
  }

  public Ensembles stopped() {
    stopped = true;
    return this;
  }

  public Ensembles clientService(ClientServiceSettings service) {
    clientServiceSettings = service;
    return this;
  }

  /** Enables TLS between members, as in a spec that does not mention it. */
  public Ensembles memberTls() {
    memberTls = true;
    return this;
  }

  public Ensembles renewCasAt(Optional<Instant> time) {
    renewCasAt = time;
    return this;
  }

  /** Enables TLS, which is either required or optional for clients. */
  public Ensembles tls(boolean required) {
    tlsSettings =
        Optional.of(
            new TlsSettings(
                required, new TreeSet<>(), Optional.empty(), false, TlsMetrics.PLAINTEXT));
    return this;
  }

  /** Enables TLS with the given settings. */
  public Ensembles tls(TlsSettings settings) {
    tlsSettings = Optional.of(settings);
    return this;
  }

  /** Allows users and znodes from the given other namespaces. */
  public Ensembles allowingNamespaces(String... namespaces) {
    allowedNamespaces = new TreeSet<>(List.of(namespaces));
    return this;
  }

  /** Restricts which clients may connect. */
  public Ensembles access(NetworkAccess networkAccess) {
    access = Optional.of(networkAccess);
    return this;
  }

  public Ensembles pod(UnaryOperator<PodSettingsBuilder> settings) {
    pod = settings.apply(PodSettingsBuilder.of(pod)).build();
    return this;
  }

  /** Bootstraps the ensemble from a backup. */
  public Ensembles restore(RestoreSource backup) {
    restoreSource = Optional.of(backup);
    return this;
  }

  public Ensembles observers(int replicas) {
    observers = replicas;
    return this;
  }

  public Ensembles paused() {
    paused = true;
    return this;
  }

  /** Restricts changes to the given maintenance windows. */
  public Ensembles windows(MaintenanceWindow... windows) {
    rollout = new Ensemble.Rollout(false, 0, 900, new MaintenanceWindows(List.of(windows)), true);
    return this;
  }

  public Ensembles withoutSpreading() {
    rollout = new Ensemble.Rollout(false, 0, 900, MaintenanceWindows.ALWAYS, false);
    return this;
  }

  public Ensembles rolloutPaused() {
    rollout = new Ensemble.Rollout(true, 0, 900, MaintenanceWindows.ALWAYS, true);
    return this;
  }

  public Ensembles canary(int soakSeconds) {
    rollout = new Ensemble.Rollout(false, soakSeconds, 900, MaintenanceWindows.ALWAYS, true);
    return this;
  }

  public Ensembles restartAt(String time) {
    restartAt = Optional.of(time);
    return this;
  }

  /**
   * Requests recovery from the permanent loss of a majority, using the data of the given member.
   */
  public Ensembles recoverFrom(int member) {
    newHistoryRequest =
        Optional.of(
            new NewHistoryRequest(new MemberId(member), "zk-" + (member - 1), Optional.empty()));
    return this;
  }

  public Ensembles newHistory(NewHistoryRequest request) {
    newHistoryRequest = Optional.of(request);
    return this;
  }

  /** Requests that the existing data is replaced with the given backup. */
  public Ensembles restoreInPlace(RestoreSource backup) {
    newHistoryRequest =
        Optional.of(new NewHistoryRequest(new MemberId(1), "restore nightly", Optional.of(backup)));
    return this;
  }

  /** Requires an approved plan before any disruption starts. */
  public Ensembles requireApproval(String... approvedPlan) {
    approvalSettings = new ApprovalSettings(true, Stream.of(approvedPlan).findFirst());
    return this;
  }

  public Ensemble build() {
    return new Ensemble(
        new ResourceNames(namespace, name, "cluster.local", ensembleOrigin),
        new Ensemble.Owner("zookeeper.quorate.dev/v1beta1", "ZookeeperCluster", name, uid, 1),
        new Ensemble.Server(
            version,
            image.orElse("docker.io/library/zookeeper:" + version),
            config,
            jvmSettings,
            loggingSettings),
        voters,
        new Ensemble.Observers(observers, Optional.empty(), Optional.empty()),
        storageSettings,
        new Ensemble.Access(clientServiceSettings, access, allowedNamespaces),
        memberTls || tlsSettings.isPresent(),
        tlsSettings,
        new Ensemble.Requests(
            stopped, restartAt, restoreSource, newHistoryRequest, layoutConfirmed, renewCasAt),
        pod,
        new Ensemble.ChangeControl(rollout, paused, approvalSettings),
        new Ensemble.Diagnosis(thresholds, probeInterval),
        auth,
        commonMetadata);
  }

  /**
   * Returns storage with one volume of the default StorageClass per member, which is always
   * retained.
   */
  public static StorageSettings.Persistent persistent(String size) {
    return persistent(
        new StorageSettings.Volume(size, Optional.empty(), Optional.empty(), PvcSettings.NONE));
  }

  /**
   * Returns storage with one volume of the given StorageClass per member, which is always retained.
   */
  public static StorageSettings.Persistent persistent(String size, String storageClass) {
    return persistent(
        new StorageSettings.Volume(
            size, Optional.of(storageClass), Optional.empty(), PvcSettings.NONE));
  }

  private static StorageSettings.Persistent persistent(StorageSettings.Volume data) {
    return new StorageSettings.Persistent(
        data,
        Optional.empty(),
        new StorageSettings.Retention(RetentionPolicy.RETAIN, RetentionPolicy.RETAIN));
  }

  public Ensembles auth(AuthSettings settings) {
    auth = settings;
    return this;
  }

  /** Enables SASL with DIGEST-MD5. */
  public Ensembles sasl(boolean required) {
    return auth(
        new AuthSettings(
            Optional.of(new AuthSettings.Sasl(required, Optional.empty())),
            false,
            List.of(),
            Optional.empty(),
            OptionalInt.empty(),
            List.of()));
  }

  /** Creates settings with only the shared Service and no restriction of source addresses. */
  public static ClientServiceSettings sharedService(
      String type, Map<String, String> annotations, Map<String, String> labels) {
    var service =
        new ServiceBuilder()
            .withNewMetadata()
            .withAnnotations(annotations)
            .withLabels(labels)
            .endMetadata()
            .withNewSpec()
            .withType(type)
            .endSpec()
            .build();
    return new ClientServiceSettings(service, new TreeMap<>(), Map.of());
  }
}

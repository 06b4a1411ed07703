package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.GoldenFolder;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A golden-file test case for {@link DesiredResources}: a directory with the inputs, {@code
 * in-cluster.yaml} and optionally {@code in-topology.yaml}, and the expected objects, {@code
 * out-<Kind>-<name>.yaml}.
 */
public record DesiredResourcesCase(Path folder) {
  /**
   * Short stubs for the scripts. The real scripts have their own tests and would bloat every golden
   * file.
   */
  public static final MemberScripts SCRIPTS = new MemberScripts(stubs(), stubs(), "stub");

  private static TreeMap<String, String> stubs() {
    return new TreeMap<>(Map.of("start.sh", "# start.sh\n", "probe.sh", "# probe.sh\n"));
  }

  private static final Path ROOT = Path.of("src/test/resources/desired");
  private static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());

  /**
   * The contents of {@code in-topology.yaml}. Without the file, all desired voters are configured,
   * the ensemble has formed, and one voter may be evicted.
   */
  private record TopologyFile(
      Boolean formed,
      Integer maxUnavailable,
      Integer voterReplicas,
      Integer observerReplicas,
      List<String> servers,
      SortedMap<Integer, String> addresses,
      TlsStage tls,
      Boolean adminOnLoopback) {}

  static List<DesiredResourcesCase> all() throws IOException {
    try (var folders = Files.list(ROOT)) {
      return folders.filter(Files::isDirectory).sorted().map(DesiredResourcesCase::new).toList();
    }
  }

  static DesiredResourcesCase named(String name) {
    return new DesiredResourcesCase(ROOT.resolve(name));
  }

  String name() {
    return folder.getFileName().toString();
  }

  DesiredResources desired() throws IOException {
    return Renderings.of(ensemble(), topology(), SCRIPTS);
  }

  ZookeeperCluster cluster() throws IOException {
    return Serialization.unmarshal(
        Files.readString(folder.resolve("in-cluster.yaml")), ZookeeperCluster.class);
  }

  Ensemble ensemble() throws IOException {
    return validEnsemble(cluster());
  }

  /**
   * Validates a resource as if the first release had created it, so a spec without a version keeps
   * that release's default.
   */
  static Ensemble validEnsemble(ZookeeperCluster cluster) {
    var validationResult =
        VALIDATOR.validate(
            cluster,
            new ValidationContext(
                OperatorDefaults.builtIn(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(RecordedMembership.FALLBACK_VERSION),
                OptionalLong.empty(),
                UsersByAuthMethod.NONE,
                Optional.empty(),
                _ -> Optional.empty(),
                AppliedConfig.NONE,
                Optional.empty()));
    assertThat(validationResult).isInstanceOf(ValidationResult.Valid.class);
    return ((ValidationResult.Valid) validationResult).ensemble();
  }

  Topology topology() throws IOException {
    var settled = Topologies.formed(ensemble());
    // The shipped revisions are those of members without TLS, unless the spec has spec.tls.
    var formed = ensemble().tls().isPresent() ? settled : settled.withTls(TlsStage.PLAIN);
    var file = folder.resolve("in-topology.yaml");
    if (Files.notExists(file)) {
      return formed;
    }
    var read = Serialization.unmarshal(Files.readString(file), TopologyFile.class);
    return new Topology(
        Optional.ofNullable(read.voterReplicas()).orElse(formed.voterReplicas()),
        Optional.ofNullable(read.observerReplicas()).orElse(formed.observerReplicas()),
        Optional.ofNullable(read.servers())
            .map(DesiredResourcesCase::servers)
            .orElse(formed.servers()),
        read.formed(),
        read.maxUnavailable(),
        Optional.ofNullable(read.addresses())
            .map(DesiredResourcesCase::addresses)
            .orElse(formed.addresses()),
        new Security(
                Optional.ofNullable(read.tls()).orElse(formed.tls()),
                formed.clientTls(),
                AuthStage.NONE,
                formed.security().flags())
            .with(
                Security.Flag.SERVER_CERTIFICATE,
                ensemble().tls().flatMap(TlsSettings::certificate).isPresent())
            .with(
                Security.Flag.ADMIN_ON_LOOPBACK,
                Optional.ofNullable(read.adminOnLoopback()).orElse(false)),
        new Topology.StoredData(
            Optional.empty(),
            false,
            false,
            Optional.empty(),
            formed.data().lastRunningVersion(),
            false,
            MemberRecords.NONE),
        PodDnsMode.POD_ADDRESS);
  }

  private static SortedMap<MemberId, String> addresses(SortedMap<Integer, String> byId) {
    var addresses = new TreeMap<MemberId, String>();
    byId.forEach((id, address) -> addresses.put(new MemberId(id), address));
    return addresses;
  }

  private static List<ServerLine> servers(List<String> lines) {
    return lines.stream().map(line -> ServerLine.parse(line).orElseThrow()).toList();
  }

  @Override
  public String toString() {
    return name();
  }

  /**
   * Returns the rendered objects as YAML by file name, with the hash in the ConfigMap's name
   * replaced. The per-member Services are the same in all cases, so they are included only if the
   * topology has addresses.
   */
  SortedMap<String, String> renderedFiles() throws IOException {
    var files = new TreeMap<String, String>();
    boolean includeVoterServices = !topology().addresses().isEmpty();
    String config = ensemble().names().revisionConfigMapPrefix();
    for (HasMetadata object : desired().inApplyOrder()) {
      if (desired().voterServices().contains(object) && !includeVoterServices) {
        continue;
      }
      String name = object.getMetadata().getName();
      String stable = name.startsWith(config) ? config + "hash" : name;
      files.put("out-%s-%s.yaml".formatted(object.getKind(), stable), Serialization.asYaml(object));
    }
    return files;
  }

  GoldenFolder goldenFolder() {
    return new GoldenFolder(folder);
  }
}

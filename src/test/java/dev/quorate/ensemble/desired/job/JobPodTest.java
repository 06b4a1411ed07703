package dev.quorate.ensemble.desired.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.BackupStorageSpec;
import dev.quorate.backup.controller.pod.BackupPod;
import dev.quorate.backup.controller.pod.RestoreCheckPod;
import dev.quorate.backup.controller.pod.StorageCheckPod;
import dev.quorate.backup.controller.pod.SubtreeRestorePod;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.ensemble.validation.rule.ReservedPodSettings;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records for every field of a pod spec whether job pods inherit it from the members. */
class JobPodTest {
  private static final JobImage IMAGE = new JobImage("quorate:1", List.of());
  private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

  private static final String INHERITED_FROM_SPEC =
      """
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: spot, operator: DoesNotExist}]}]
        podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}
      imagePullSecrets: [{name: registry}]
      nodeSelector: {pool: zookeeper}
      priorityClassName: high
      securityContext: {runAsUser: 2000}
      serviceAccountName: members
      tolerations: [{key: dedicated}]
      """;

  private static final String INHERITED_FROM_TEMPLATE =
      """
      dnsConfig: {searches: [corp.example.com]}
      dnsPolicy: Default
      hostAliases: [{ip: 192.0.2.7, hostnames: [s3.example.com]}]
      hostUsers: false
      os: {name: linux}
      runtimeClassName: gvisor
      schedulerName: packing
      """;

  private static final String NOT_INHERITED =
      """
      # They serve the members' containers, or a controller that selects members.
      containers: [{name: exporter}]
      initContainers: [{name: chown}]
      volumes: [{name: agent-files}]
      resources: {limits: {memory: 9Gi}}
      resourceClaims: [{name: device}]
      shareProcessNamespace: true
      readinessGates: [{conditionType: example.com/balanced}]
      schedulingGates: [{name: example.com/gate}]
      # They describe the members as a group, or one of them.
      topologySpreadConstraints: [{topologyKey: rack}]
      hostnameOverride: member
      schedulingGroup: {podGroupName: members}
      evictionResponders: [{name: example.com/drain}]
      # Admission derives them from the RuntimeClass and the PriorityClass.
      overhead: {cpu: 1m}
      preemptionPolicy: Never
      # Jobs have their own, and the last is an alias of serviceAccountName.
      terminationGracePeriodSeconds: 600
      enableServiceLinks: true
      serviceAccount: alias
      """;

  private static final Ensemble ENSEMBLE = ensemble();

  enum Kind {
    BACKUP,
    LOG,
    SUBTREE_RESTORE,
    TRIAL,
    STORAGE_CHECK,
    RESTORE_CHECK;

    Pod build(Ensemble ensemble, BackupStorage storage) {
      var topology = Topologies.formed(ensemble);
      var backup =
          new BackupPod.Parameters("b", storage, Optional.empty(), Optional.empty(), Instant.EPOCH);
      var request = new SubtreeTask.Request("/a", Instant.EPOCH, false, false, false);
      var subtree = new SubtreeRestorePod.Parameters(request, storage, false, Optional.empty());
      return switch (this) {
        case BACKUP -> BackupPod.of(metadata(), ensemble, topology, backup, IMAGE);
        case LOG ->
            BackupPod.withAntiAffinity(
                BackupPod.logArchiver(metadata(), ensemble, topology, backup, IMAGE));
        case SUBTREE_RESTORE ->
            SubtreeRestorePod.of(metadata(), ensemble, topology, subtree, IMAGE);
        case TRIAL ->
            RestoreTrialPod.of(
                ensemble, new RestoreSource(IMAGE, Optional.empty(), Optional.empty(), storage));
        case STORAGE_CHECK -> StorageCheckPod.of(metadata(), ensemble, storage, IMAGE);
        case RESTORE_CHECK -> restoreCheck(Optional.of(ensemble), storage);
      };
    }
  }

  private static Pod restoreCheck(Optional<Ensemble> ensemble, BackupStorage storage) {
    var parameters = new RestoreCheckPod.Parameters(storage, null, 256, null, false);
    return ensemble
        .map(found -> RestoreCheckPod.of(metadata(), found, parameters, IMAGE))
        .orElseGet(() -> RestoreCheckPod.of(metadata(), parameters, IMAGE));
  }

  private static ObjectMeta metadata() {
    return new ObjectMetaBuilder().withName("job").build();
  }

  private static Ensemble ensemble() {
    var spec = Yaml.parse(PodSpec.class, "%s", INHERITED_FROM_SPEC);
    return Ensembles.of(3)
        .pod(pod ->
            pod.affinity(spec.getAffinity())
                .imagePullSecrets("registry")
                .nodeSelector("pool", "zookeeper")
                .priorityClassName("high")
                .securityContext(spec.getSecurityContext())
                .serviceAccountName("members")
                .tolerations(spec.getTolerations().getFirst())
                .template("spec:\n" + (INHERITED_FROM_TEMPLATE + NOT_INHERITED).indent(2)))
        .build();
  }

  private static BackupStorage storage(String pod) {
    var spec = Yaml.parse(BackupStorageSpec.class, "{claimName: backups, pod: {%s}}", pod);
    return BackupStorageRules.toBackupStorage(spec, "ns/zk");
  }

  private static JsonNode tree(String yaml) {
    return Yaml.parse(JsonNode.class, "%s", yaml);
  }

  private static List<String> fieldsOf(String yaml) {
    return tree(yaml).propertyStream().map(Map.Entry::getKey).toList();
  }

  @Test
  void everyFieldOfAPodSpecIsDecided() {
    var decided =
        Stream.concat(
            fieldsOf(INHERITED_FROM_SPEC + INHERITED_FROM_TEMPLATE + NOT_INHERITED).stream(),
            ReservedPodSettings.FORBIDDEN_FIELDS.stream());

    assertThat(PodSpec.class.getAnnotation(JsonPropertyOrder.class).value())
        .containsExactlyInAnyOrderElementsOf(decided.toList());
  }

  @Test
  void manualListsTheInheritedFields() throws IOException {
    var rows =
        Files.readAllLines(Path.of("docs/reference/backups.md")).stream()
            .filter(line -> line.startsWith("| `") && line.contains("| Inherited"))
            .toList();

    assertThat(fieldsOf(INHERITED_FROM_SPEC + INHERITED_FROM_TEMPLATE))
        .allMatch(field -> rows.stream().anyMatch(row -> row.contains("`" + field)));
  }

  @ParameterizedTest
  @EnumSource
  void podInheritsTheDecidedFields(Kind kind) {
    var spec = CanonicalJson.toTree(kind.build(ENSEMBLE, storage("")).getSpec());
    var members = tree(INHERITED_FROM_SPEC + INHERITED_FROM_TEMPLATE);

    for (var field : fieldsOf(INHERITED_FROM_SPEC + INHERITED_FROM_TEMPLATE)) {
      var path =
          switch (field) {
            case "affinity" -> "/affinity/nodeAffinity";
            case "dnsConfig" -> "/dnsConfig/searches";
            default -> "/" + field;
          };
      if (kind == Kind.RESTORE_CHECK && field.equals("serviceAccountName")) {
        assertThat(spec.has(field)).isFalse();
      } else if (field.equals("hostAliases")) {
        assertThat(spec.at(path)).contains(members.at(path + "/0"));
      } else {
        assertThat(spec.at(path).toString())
            .as(path)
            .isEqualTo(CanonicalJson.sorted(members.at(path)).toString());
      }
    }
    assertThat(spec.toString()).doesNotContain("rack", "exporter", "chown", "agent-files");
    tree(NOT_INHERITED)
        .forEachEntry((field, value) ->
            assertThat(spec.path(field).toString())
                .as(field)
                .isNotEqualTo(CanonicalJson.sorted(value).toString()));
  }

  @ParameterizedTest
  @EnumSource
  void podHasProbesThatCannotKillIt(Kind kind) {
    assertThat(kind.build(ENSEMBLE, storage("")).getSpec().getContainers())
        .allSatisfy(container -> {
          assertThat(container.getReadinessProbe()).isNotNull();
          assertThat(container.getLivenessProbe().getFailureThreshold())
              .isEqualTo(Integer.MAX_VALUE);
          assertThat(Stream.ofNullable(container.getStartupProbe()))
              .allMatch(probe -> probe.getFailureThreshold() == Integer.MAX_VALUE);
        });
  }

  @ParameterizedTest
  @EnumSource
  void annotationsOfTheUserWin(Kind kind) {
    var pod = kind.build(ENSEMBLE, storage("annotations: {%s: 'false'}".formatted(SAFE_TO_EVICT)));

    assertThat(pod.getMetadata().getAnnotations()).containsEntry(SAFE_TO_EVICT, "false");
  }

  private static BackupStorage placed() {
    return storage(
        "nodeSelector: {pool: jobs}, tolerations: [{key: jobs}], nodeAffinity:"
            + " {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 7}]}");
  }

  private static void assertPlacedByStorage(Pod pod) {
    var placement = placed().identity().placement();
    assertThat(placement.nodeSelector()).contains(pod.getSpec().getNodeSelector());
    assertThat(placement.tolerations()).contains(pod.getSpec().getTolerations());
    assertThat(placement.nodeAffinity()).contains(pod.getSpec().getAffinity().getNodeAffinity());
  }

  @ParameterizedTest
  @EnumSource(names = "TRIAL", mode = EnumSource.Mode.EXCLUDE)
  void placementOfTheStorageReplacesThatOfTheMembers(Kind kind) {
    assertPlacedByStorage(kind.build(ENSEMBLE, placed()));
  }

  @Test
  void checkWithoutAnEnsembleHasThePlacementOfTheStorage() {
    assertPlacedByStorage(restoreCheck(Optional.empty(), placed()));
  }

  @Test
  void trialRunsWhereTheRestoringMemberDoes() {
    assertThat(Kind.TRIAL.build(ENSEMBLE, placed()))
        .isEqualTo(Kind.TRIAL.build(ENSEMBLE, storage("")));
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "STORAGE_CHECK", "RESTORE_CHECK"})
  void revisionCoversThePlacement(Kind kind) {
    var affinity = ENSEMBLE.pod().spec().affinity();

    assertThat(
            List.of(
                kind.build(Ensembles.three(), storage("")),
                kind.build(Ensembles.three(), placed()),
                kind.build(
                    Ensembles.of(3).pod(pod -> pod.affinity(affinity)).build(), storage(""))))
        .extracting(pod -> pod.getMetadata().getAnnotations().get(Labels.REVISION))
        .doesNotHaveDuplicates();
  }

  @Test
  void restoreCheckHasACpuLimitIfTheMembersHaveOne() {
    var resources = new ResourceRequirementsBuilder().addToLimits("cpu", new Quantity("2")).build();
    var pod =
        Kind.RESTORE_CHECK.build(
            Ensembles.of(3).pod(settings -> settings.resources(resources)).build(), storage(""));

    assertThat(pod.getSpec().getContainers().getFirst().getResources().getLimits())
        .isEqualTo(Map.of("cpu", new Quantity("2"), "memory", new Quantity("256Mi")));
  }
}

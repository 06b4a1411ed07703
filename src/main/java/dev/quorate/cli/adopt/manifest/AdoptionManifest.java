package dev.quorate.cli.adopt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourceLayout;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.cli.adopt.source.SourceServer;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.migration.carryover.ConfigCarryOver;
import dev.quorate.migration.carryover.JvmCarryOver;
import dev.quorate.migration.carryover.PravegaCarryOver;
import dev.quorate.migration.carryover.SpecMaps;
import dev.quorate.model.DataSize;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.VolumePath;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The ZookeeperCluster manifest that takes over an ensemble that runs without Quorate, with that
 * ensemble's settings carried over. It has been through the operator's validation.
 *
 * @param yaml the ZookeeperCluster and its ZookeeperUsers, without any credential
 * @param notCarriedOver the settings that are changed or left out, each with advice on what to do
 * @param violations why the operator would reject the manifest
 */
public record AdoptionManifest(
    String yaml,
    ZookeeperCluster resource,
    CredentialsCarryOver credentials,
    List<String> notCarriedOver,
    List<Violation> violations) {

  public static AdoptionManifest of(
      SourceEnsemble source,
      AdoptionMode mode,
      String image,
      ValidationTables tables,
      KubernetesSerialization json) {
    List<String> notes = new ArrayList<>();
    var config =
        ConfigCarryOver.of(source.settings().withoutSecurity(), tables.configKeys(), notes);
    var credentials = new CredentialsCarryOver(source.credentials(), mode);
    if (SourcePreparation.disablesLogSync(source.settings())) {
      config.remove(SourcePreparation.LOG_SYNC_KEY);
      notes.add(
          SourcePreparation.LOG_SYNC_KEY + ": members are safe from ZOOKEEPER-2846 without it");
    }
    Map<String, Object> spec =
        mode.inPlace() ? inPlaceSpec(source, credentials, tables) : newMembersSpec(source, mode);
    if (!image.isEmpty()) {
      spec.put("image", image);
    }
    spec.put("storage", storage(source, mode));
    SpecMaps.putIfNotEmpty(spec, "config", config);
    addJvmAndPod(spec, source, mode, json, notes);
    source
        .objects()
        .flatMap(SourceObjects::pravegaResource)
        .ifPresent(resource -> addPravegaFields(spec, resource, json, notes));
    var manifest = CredentialsCarryOver.manifest("ZookeeperCluster", mode.name(), mode, spec);
    if (mode.inPlace() && confirmsLayout(source)) {
      manifest.put(
          "metadata",
          new TreeMap<>(
              Map.of(
                  "annotations", Map.of(Labels.CONFIRM_LAYOUT, "true"),
                  "name", mode.name(),
                  "namespace", mode.namespace())));
    }
    for (var violation : validate(manifest, credentials, tables, json, notes).violations()) {
      // Without a key that affects the stored data, members might not be able to read it.
      String key = violation.field().replaceFirst("^spec\\.config\\.", "");
      if (!tables.configKeys().compatibility().containsKey(key) && config.remove(key) != null) {
        notes.add(key + ": " + violation.reason());
      }
    }
    spec.remove("config", Map.of());
    return validate(manifest, credentials, tables, json, notes);
  }

  /**
   * Without {@code conf}, the operator may not see the directories that the check has read from the
   * running server. The credentials have a problem if the check could not read that server.
   */
  private static boolean confirmsLayout(SourceEnsemble source) {
    return source.servingMembers().anyMatch(server -> !server.answersConfAndMntr())
        && source.credentials().problems().isEmpty()
        && SourceLayout.findDeviation(source).isEmpty();
  }

  private static AdoptionManifest validate(
      Map<String, Object> manifest,
      CredentialsCarryOver credentials,
      ValidationTables tables,
      KubernetesSerialization json,
      List<String> notes) {
    var resource = json.convertValue(manifest, ZookeeperCluster.class);
    var result =
        new EnsembleValidator(tables)
            .validate(
                resource, new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
    return new AdoptionManifest(
        json.asYaml(manifest)
            + credentials.users().stream().map(json::asYaml).collect(Collectors.joining()),
        resource,
        credentials,
        notes,
        result instanceof ValidationResult.Invalid invalid ? invalid.violations() : List.of());
  }

  /** Returns the labels that the members' pods will have. */
  public Map<String, String> memberLabels(AdoptionMode mode) {
    return mode.memberLabels(
        Optional.ofNullable(resource.getSpec().pod()).map(pod -> pod.labels()).orElse(Map.of()));
  }

  private static Map<String, Object> inPlaceSpec(
      SourceEnsemble source, CredentialsCarryOver credentials, ValidationTables tables) {
    var objects = source.objects().orElseThrow();
    Map<String, Object> adopt = new LinkedHashMap<>();
    adopt.put(
        "from", source.installer() == SourceInstaller.PRAVEGA ? "PravegaOperator" : "StatefulSet");
    objects
        .locate(source.settings().dataDir())
        .map(VolumePath::path)
        .filter(folder -> !folder.isEmpty())
        .ifPresent(folder -> adopt.put("subPath", folder));
    var services =
        objects
            .services()
            .filter(service -> SourceObjects.isClientService(service, objects.statefulSet()))
            .map(service -> service.getMetadata().getName())
            .filter(name ->
                !name.equals(source.name() + "-headless")
                    && !name.equals(source.name() + "-client"))
            .toList();
    if (!services.isEmpty()) {
      adopt.put("services", services);
    }
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("adopt", adopt);
    findFirstServerId(source).filter(id -> id != 1).ifPresent(id -> spec.put("firstServerId", id));
    spec.put("replicas", objects.replicas());
    credentials.addTo(spec, adopt, source.settings(), tables.versions());
    return spec;
  }

  /**
   * A member writes its ID to myid. After a rollback, a standalone server takes its client port
   * from the server line with that ID.
   */
  private static Optional<Integer> findFirstServerId(SourceEnsemble source) {
    if (!source.isStandalone()) {
      return source.servers().stream().findFirst().map(server -> server.id().value());
    }
    return source.settings().config().keySet().stream()
        .filter(key -> key.matches("server\\.\\d{1,3}"))
        .map(key -> Integer.parseInt(key.substring("server.".length())))
        .filter(id -> id <= ServerIdMapping.MAX_FIRST_VOTER_ID)
        .findFirst();
  }

  private static Map<String, Object> newMembersSpec(SourceEnsemble source, AdoptionMode mode) {
    if (mode.isOffline()) {
      // A local file can be restored only into a single voter.
      return new LinkedHashMap<>(Map.of("replicas", 1));
    }
    var servers = source.servers();
    int highestId = servers.isEmpty() ? 0 : servers.getLast().id().value();
    var lines = servers.stream().map(server -> withClientPort(source, server).render()).toList();
    Map<String, Object> spec = new LinkedHashMap<>();
    // With the field until, a GitOps tool that applies this manifest would reverse the cutover.
    spec.put("migrateFrom", Map.of("servers", lines));
    spec.put(
        "firstServerId",
        Math.min((highestId + 9) / 10 * 10 + 1, ServerIdMapping.MAX_FIRST_VOTER_ID));
    spec.put(
        "replicas",
        Math.clamp(servers.size() | 1, OriginRules.MIN_VOTERS_TO_MIGRATE, Ensemble.MAX_VOTERS));
    return spec;
  }

  /**
   * Adds the client port to a server line if it is not the default. The operator queries the
   * default port unless the line names another.
   */
  private static ServerLine withClientPort(SourceEnsemble source, ServerLine server) {
    int port = SourceEnsembleReader.clientPort(source.settings());
    return server.lacksClientPorts() && port != ServerLine.CLIENT_PORT
        ? new ServerLine(
            server.id(),
            server.host(),
            server.quorumPort(),
            server.electionPort(),
            server.role(),
            "0.0.0.0",
            port)
        : server;
  }

  private static void addJvmAndPod(
      Map<String, Object> spec,
      SourceEnsemble source,
      AdoptionMode mode,
      KubernetesSerialization json,
      List<String> notes) {
    var jvm =
        new JvmCarryOver(
            source.settings().withoutSecurity().jvmOptions(),
            source
                .objects()
                .map(objects ->
                    StatefulSetSettings.serverContainer(objects.statefulSet()).getResources())
                .orElseGet(ResourceRequirements::new),
            source
                .servingMembers()
                .map(SourceServer::dataSize)
                .findFirst()
                .orElse(new DataSize(0, 0, 0)),
            notes);
    jvm.noteHeap();
    SpecMaps.putIfNotEmpty(spec, "jvm", jvm.jvm());
    Map<String, Object> pod = new LinkedHashMap<>();
    Optional.of(jvm.resources())
        .filter(resources -> !resources.equals(new ResourceRequirements()))
        .ifPresent(resources -> pod.put("resources", resources));
    source
        .objects()
        .ifPresent(objects -> pod.putAll(new SourcePodCarryOver(objects, mode, json, notes).pod()));
    SpecMaps.putIfNotEmpty(spec, "pod", pod);
  }

  /** Handles the fields of the Pravega resource that do not show in its StatefulSet. */
  private static void addPravegaFields(
      Map<String, Object> spec,
      GenericKubernetesResource resource,
      KubernetesSerialization json,
      List<String> notes) {
    spec.putAll(
        PravegaCarryOver.ofServices(
            json.convertValue(resource.get("spec"), JsonNode.class), notes));
    // A rollback deletes the ZookeeperCluster, so its volumes must be retained until the last step.
    if ("Delete".equals(resource.get("spec", "persistence", "reclaimPolicy"))) {
      notes.add(
          "reclaimPolicy Delete: the PVCs are retained; set spec.storage.retention when you no longer need a rollback");
    }
  }

  private static Map<String, Object> storage(SourceEnsemble source, AdoptionMode mode) {
    Map<String, Object> storage = new LinkedHashMap<>();
    if (mode.inPlace() && source.objects().orElseThrow().pvcTemplateNames().isEmpty()) {
      storage.put("type", "Ephemeral");
      storage.put("acknowledgeDataLoss", true);
      return storage;
    }
    var data = pvcsWith(source, source.settings().dataDir());
    var log = pvcsWith(source, source.settings().dataLogDir());
    storage.put("data", volume(data));
    if (!log.isEmpty() && !log.equals(data)) {
      storage.put("log", volume(log));
    }
    return storage;
  }

  /** Finds the PVCs by their mounts, because every chart names them differently. */
  private static List<PersistentVolumeClaim> pvcsWith(SourceEnsemble source, String directory) {
    return source.objects().stream()
        .flatMap(objects ->
            objects.locate(directory).stream()
                .flatMap(path ->
                    objects.pvcs().stream()
                        .filter(pvc ->
                            SourceObjects.isPvcOf(objects.statefulSet(), path.volume(), pvc))))
        .toList();
  }

  /** Uses the size of the largest PVC, because a volume cannot shrink. */
  private static Map<String, Object> volume(List<PersistentVolumeClaim> pvcs) {
    Map<String, Object> volume = new LinkedHashMap<>();
    volume.put(
        "size",
        pvcs.stream()
            .map(pvc -> pvc.getSpec().getResources().getRequests().get("storage"))
            .filter(Objects::nonNull)
            .max(Comparator.comparing(Quantity::getNumericalAmount))
            .map(Quantity::toString)
            .orElse("20Gi"));
    pvcs.stream()
        .map(pvc -> pvc.getSpec().getStorageClassName())
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(name -> volume.put("storageClassName", name));
    return volume;
  }
}

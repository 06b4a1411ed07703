package dev.quorate.migration.carryover;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.model.DataSize;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Converts the spec of pravega's {@code ZookeeperCluster} to Quorate's. Absent fields have the
 * defaults of pravega's operator.
 */
public final class PravegaCarryOver {
  private static final String NO_EQUIVALENT = ": Quorate has no equivalent setting";
  private static final int DEFAULT_REPLICAS = 3;
  private static final String DEFAULT_VOLUME_SIZE = "20Gi";

  private static final String DEFAULT_IMAGE = "pravega/zookeeper";

  /** The commands that pravega's servers allow, and that members allow only on request. */
  private static final String COMMANDS = "cons, envi, stat";

  /** Members have safer defaults. Pravega's operator writes these into every resource. */
  private static final Map<String, String> REPLACED_DEFAULTS =
      Map.of("syncLimit", "2", "maxClientCnxns", "60");

  private static final Map<String, Integer> PROBE_DEFAULTS =
      Map.of(
          "initialDelaySeconds", 10,
          "periodSeconds", 10,
          "timeoutSeconds", 10,
          "failureThreshold", 3,
          "successThreshold", 1);

  private static final Map<String, Integer> FIXED_PORTS =
      Map.of(
          "client",
          ServerLine.CLIENT_PORT,
          "quorum",
          ServerLine.QUORUM_PORT,
          "leader-election",
          ServerLine.ELECTION_PORT);
  private static final Map<String, Integer> OTHER_DEFAULT_PORTS =
      Map.of("metrics", 7000, "admin-server", 8080);

  private static final List<String> CONFIG_KEYS =
      List.of(
          "initLimit",
          "tickTime",
          "syncLimit",
          "globalOutstandingLimit",
          "preAllocSize",
          "snapCount",
          "commitLogCount",
          "snapSizeLimitInKb",
          "maxCnxns",
          "maxClientCnxns",
          "minSessionTimeout",
          "maxSessionTimeout",
          "quorumListenOnAllIPs");
  private static final Map<String, String> RENAMED_CONFIG_KEYS =
      Map.of(
          "autoPurgeSnapRetainCount",
          "autopurge.snapRetainCount",
          "autoPurgePurgeInterval",
          "autopurge.purgeInterval");

  private final SpecFields fields;
  private final List<String> notes;
  private final Map<String, Object> spec = new LinkedHashMap<>();

  /**
   * The ensemble that the spec is for.
   *
   * @param keepsRoot whether its files belong to root, because pravega's image has written them
   * @param keepsCommands whether members allow the four-letter words that pravega's servers allow
   * @param hasServiceAccount tells whether the namespace has a ServiceAccount with a name
   */
  public record Target(
      ResourceNames names,
      boolean keepsRoot,
      boolean keepsCommands,
      Predicate<String> hasServiceAccount) {}

  private PravegaCarryOver(JsonNode source, List<String> notes) {
    this.fields = new SpecFields(source);
    this.notes = notes;
  }

  /**
   * Converts the whole spec.
   *
   * @param notes receives every setting that has no effect
   * @throws InvalidFieldException if clients would depend on a setting that Quorate does not
   *     support
   */
  public static Map<String, Object> of(
      JsonNode source, Target target, ConfigKeys keys, List<String> notes) {
    return new PravegaCarryOver(source, notes).convert(target, keys);
  }

  /**
   * Returns a message for each setting that the clients of a running ensemble may depend on, and
   * that the conversion would drop.
   */
  public static List<String> findTakeoverBlockers(JsonNode source, Target target) {
    var carryOver = new PravegaCarryOver(source, new ArrayList<>());
    var pod = new PravegaPodCarryOver(carryOver.fields, target, carryOver.notes);
    var settings = ServerSettings.of(carryOver.zooCfg(), pod.jvmOptions());
    List<String> blockers = new ArrayList<>(TakeoverBlockers.inSettings(settings));
    if (!settings.securityKeys().isEmpty()) {
      blockers.add(
          ("The ensemble uses SASL or TLS (%s), which this takeover would disable. Adopt it with its credentials instead"
                  + " (docs/how-to/migrate.md#adopt-with-sasl-or-tls), or remove these settings if no client needs them.")
              .formatted(String.join(", ", settings.securityKeys())));
    }
    for (String name : pod.unreadableJvmVariables()) {
      blockers.add(
          ("The variable %s in spec.pod.env has valueFrom or $(...), so the operator cannot tell which settings it contains. Write its"
                  + " value into the resource.")
              .formatted(name));
    }
    return blockers;
  }

  /** Rejects the spec of a new ensemble that would start without the protection it asks for. */
  public static void requireNoSecuritySettings(JsonNode source, Target target) {
    var carryOver = new PravegaCarryOver(source, new ArrayList<>());
    var pod = new PravegaPodCarryOver(carryOver.fields, target, carryOver.notes);
    var settings = ServerSettings.of(carryOver.zooCfg(), pod.jvmOptions());
    var keys = new ArrayList<>(settings.securityKeys());
    keys.addAll(settings.enabledKeys(TakeoverBlockers.REQUIRES_LOGIN));
    if (!keys.isEmpty()) {
      throw new InvalidFieldException(
          "spec",
          "has SASL or TLS settings that members would ignore (%s)"
              .formatted(String.join(", ", keys)),
          "remove them, and set sasl or tls in the annotation zookeeper.quorate.dev/spec");
    }
  }

  /** Converts only the fields that do not show in the StatefulSet of pravega's operator. */
  public static Map<String, Object> ofServices(JsonNode source, List<String> notes) {
    var carryOver = new PravegaCarryOver(source, notes);
    carryOver.addServices(Map.of());
    return carryOver.spec;
  }

  private Map<String, Object> convert(Target target, ConfigKeys keys) {
    checkAddresses(target.names());
    spec.put("replicas", replicas());
    spec.put("storage", storage());
    var labels = fields.takeMap("labels");
    var serviceLabels = new TreeMap<>(labels);
    serviceLabels.putAll(Map.of("app", target.names().cluster(), "headless", "false"));
    serviceLabels.keySet().removeIf(PodCarryOver.OMITTED_KEY);
    addServices(serviceLabels);
    var pod = new PravegaPodCarryOver(fields, target, notes);
    var zooCfg = zooCfg();
    zooCfg.entrySet().removeAll(REPLACED_DEFAULTS.entrySet());
    if (target.keepsCommands()) {
      zooCfg.putIfAbsent(ServerSettings.WHITELIST, COMMANDS);
    }
    var settings = ServerSettings.of(zooCfg, pod.jvmOptions());
    SpecMaps.putIfNotEmpty(spec, "config", ConfigCarryOver.of(settings, keys, notes));
    var resources =
        fields
            .take("pod.resources", ResourceRequirements.class)
            .orElseGet(ResourceRequirements::new);
    var jvm = new JvmCarryOver(settings.jvmOptions(), resources, new DataSize(0, 0, 0), notes);
    SpecMaps.putIfNotEmpty(spec, "jvm", jvm.jvm());
    spec.put("pod", pod.pod(jvm.resources(), labels));
    fields
        .take("image", JsonNode.class)
        .filter(image -> !image.path("repository").asText(DEFAULT_IMAGE).equals(DEFAULT_IMAGE))
        .ifPresent(_ -> notes.add("spec.image: members run the official ZooKeeper image"));
    fields
        .take("probes", JsonNode.class)
        .filter(PravegaCarryOver::differsFromDefaultProbes)
        .ifPresent(_ -> notes.add("spec.probes" + NO_EQUIVALENT));
    if (fields.take("maxUnavailableReplicas", Integer.class).orElse(1) != 1) {
      notes.add("spec.maxUnavailableReplicas: the operator derives the PDB from the quorum");
    }
    // This is a request, which the controller handles.
    fields.take("triggerRollingRestart", Boolean.class);
    var remaining = fields.remainingPaths();
    if (!remaining.isEmpty()) {
      notes.add(String.join(", ", remaining) + NO_EQUIVALENT);
    }
    return spec;
  }

  private static boolean differsFromDefaultProbes(JsonNode probes) {
    return probes
        .valueStream()
        .flatMap(JsonNode::propertyStream)
        .anyMatch(field ->
            field.getValue().asInt() != 0
                && field.getValue().asInt() != PROBE_DEFAULTS.getOrDefault(field.getKey(), 0));
  }

  /** Clients compute the members' addresses from the name, the cluster domain and the ports. */
  private void checkAddresses(ResourceNames names) {
    if (names.cluster().length() > ZookeeperCluster.LONGEST_PRAVEGA_NAME) {
      throw new InvalidFieldException(
          "metadata.name",
          "is longer than %d characters, so the names of its Services would be too long"
              .formatted(ZookeeperCluster.LONGEST_PRAVEGA_NAME),
          "use a shorter name; Solr's operator appends 20 characters to the name of a SolrCloud");
    }
    String domain =
        fields.take("kubernetesClusterDomain", String.class).orElse(names.clusterDomain());
    if (!domain.strip().replaceFirst("\\.$", "").equalsIgnoreCase(names.clusterDomain())) {
      throw new InvalidFieldException(
          "spec.kubernetesClusterDomain",
          "is %s, but the operator uses %s".formatted(domain, names.clusterDomain()),
          "change this field, or the Helm value operator.clusterDomain");
    }
    for (var port : fields.takeList("ports", ContainerPort.class)) {
      String name = Objects.toString(port.getName(), "");
      var fixed = FIXED_PORTS.get(name);
      if (fixed != null && !fixed.equals(port.getContainerPort())) {
        throw new InvalidFieldException(
            "spec.ports",
            "the %s port is %d".formatted(name, port.getContainerPort()),
            "members use fixed ports, so set it to " + fixed);
      }
      if (fixed == null
          && !Objects.equals(OTHER_DEFAULT_PORTS.get(name), port.getContainerPort())) {
        notes.add(
            "spec.ports, %s %d: members use fixed ports".formatted(name, port.getContainerPort()));
      }
    }
  }

  private int replicas() {
    int replicas = fields.take("replicas", Integer.class).orElse(DEFAULT_REPLICAS);
    if (replicas < 0 || replicas % 2 == 0 || replicas > Ensemble.MAX_VOTERS) {
      throw new InvalidFieldException(
          "spec.replicas",
          "is %d, but Quorate runs an odd number of members up to %d, because an even number tolerates no more failures than one member fewer"
              .formatted(replicas, Ensemble.MAX_VOTERS),
          "use %d; if pravega's operator has created the ensemble, let that operator scale it first"
              .formatted(Math.clamp(replicas | 1, 1, Ensemble.MAX_VOTERS)));
    }
    return replicas;
  }

  private Map<String, Object> storage() {
    if (fields.take("storageType", String.class).orElse("").equalsIgnoreCase("ephemeral")) {
      return Map.of("type", "Ephemeral", "acknowledgeDataLoss", true);
    }
    Map<String, Object> volume = new LinkedHashMap<>();
    volume.put(
        "size",
        fields
            .take("persistence.spec.resources.requests.storage", String.class)
            .orElse(DEFAULT_VOLUME_SIZE));
    fields
        .take("persistence.spec.storageClassName", String.class)
        .ifPresent(name -> volume.put("storageClassName", name));
    if (!Set.of("ReadWriteOnce")
        .containsAll(fields.takeList("persistence.spec.accessModes", String.class))) {
      notes.add("spec.persistence.spec.accessModes: new PVCs are ReadWriteOnce");
    }
    String policy =
        fields
            .take("persistence.reclaimPolicy", String.class)
            .filter("Delete"::equals)
            .orElse("Retain");
    return Map.of(
        "type",
        "Persistent",
        "data",
        volume,
        "retention",
        Map.of("whenDeleted", policy, "whenScaled", policy));
  }

  private void addServices(Map<String, String> labels) {
    Map<String, Object> service = new LinkedHashMap<>();
    SpecMaps.putIfNotEmpty(service, "annotations", fields.takeMap("clientService.annotations"));
    SpecMaps.putIfNotEmpty(service, "labels", labels);
    SpecMaps.putIfNotEmpty(spec, "clientService", service);
    for (String field : List.of("headlessService", "adminServerService", "domainName")) {
      fields.take(field, JsonNode.class).ifPresent(_ -> notes.add("spec." + field + NO_EQUIVALENT));
    }
  }

  private Map<String, String> zooCfg() {
    Map<String, String> zooCfg = new TreeMap<>();
    fields
        .takeMap("config.additionalConfig")
        .forEach((key, value) -> zooCfg.put(key.strip(), Objects.toString(value, "").strip()));
    BiConsumer<String, String> copy =
        (field, key) ->
            fields.take("config." + field, String.class).ifPresent(value -> zooCfg.put(key, value));
    CONFIG_KEYS.forEach(key -> copy.accept(key, key));
    RENAMED_CONFIG_KEYS.forEach(copy);
    return zooCfg;
  }
}

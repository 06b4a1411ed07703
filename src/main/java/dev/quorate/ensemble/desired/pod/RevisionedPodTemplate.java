package dev.quorate.ensemble.desired.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.NewHistoryRequest;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;

/**
 * The final pod template of the voters or the observers, together with its revision. A member whose
 * pod has a different revision is restarted.
 *
 * @param revision a hash of the template and the files that it mounts. It omits what must not
 *     restart members: the additions for the first bootstrap, host aliases and DNS options, the
 *     probes, the configuration folder of the image's tools, the default selectors of placement
 *     rules, the default AdminServer address, the sync guard, the access rules, the annotations
 *     with the version and the history, and some of the scripts
 */
public record RevisionedPodTemplate(PodTemplateSpec template, String revision) {
  /**
   * Lists the local volumes that must not prevent the Cluster Autoscaler from removing the node.
   */
  private static final String SAFE_TO_EVICT_VOLUMES =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  public static RevisionedPodTemplate of(
      Ensemble ensemble, Role role, ConfigFiles files, Topology topology) {
    boolean formed = topology.formed();
    var resourceNames = ensemble.names();
    String hashedConfig = resourceNames.revisionConfigMap(files.revisionHash());
    var hashed =
        AdminServerTemplate.forRevision(
            baseTemplate(ensemble, role, hashedConfig, topology, false), ensemble, topology);
    String revision = Fingerprint.of(withOverlay(ensemble, hashed));
    var pod = baseTemplate(ensemble, role, files.configMapName(ensemble), topology, !formed);
    pod = AdminServerTemplate.applyTo(pod, ensemble, topology);
    pod = ServerEnvironment.withUnhashedVariables(pod);
    pod = KubeletProbes.applyTo(pod, ensemble);
    pod = HostAliasesTemplate.applyTo(pod, resourceNames, topology.addresses());
    var tree = withOverlay(ensemble, pod);
    PodPlacement.fillMissingSelectors(tree, ensemble, role);
    var annotations = tree.withObject("/metadata/annotations");
    annotations.put(Labels.REVISION, revision);
    annotations.put(Labels.SYNC_GUARD, "true");
    annotations.put(Labels.SYNC_GUARD_REPORT, "true");
    annotations.put(Labels.ACCESS_RULES, "true");
    annotations.put(Labels.VERSION, ensemble.version().toString());
    topology.data().history().ifPresent(marker -> annotations.put(Labels.HISTORY, marker));

    if (!annotations.has(SAFE_TO_EVICT_VOLUMES)) {
      annotations.put(
          SAFE_TO_EVICT_VOLUMES, MemberMount.TMP.volume() + "," + MemberMount.LOGS.volume());
    }
    if (!annotations.has(Labels.DEFAULT_CONTAINER)) {
      annotations.put(Labels.DEFAULT_CONTAINER, ResourceKeys.SERVER_CONTAINER);
    }
    var initContainers =
        tree.at("/spec/initContainers").valueStream().map(c -> c.path("name").asText()).toList();
    if (!initContainers.isEmpty()) {
      annotations.put(Labels.INIT_CONTAINERS, String.join(",", initContainers));
    }
    if (TlsConfig.rejectsPlaintext(ensemble, topology.security())) {
      annotations.put(Labels.PLAINTEXT, Labels.REFUSED);
    }
    var template = CanonicalJson.fromTree(tree, PodTemplateSpec.class);
    var restored =
        role == Role.VOTER ? withRestoreContainer(template, ensemble, topology) : template;
    return new RevisionedPodTemplate(
        formed ? restored : BootstrapTemplate.applyTo(restored), revision);
  }

  private static PodTemplateSpec withRestoreContainer(
      PodTemplateSpec template, Ensemble ensemble, Topology topology) {
    var request = ensemble.requests().newHistory();
    var initial = ensemble.requests().restore();
    if (!topology.formed() && initial.isPresent()) {
      return RestoreTemplate.forNewEnsemble(template, ensemble, topology, initial.get());
    }
    var backup = request.flatMap(NewHistoryRequest::backup);
    if (topology.formed() && topology.data().restoring() && backup.isPresent()) {
      var history = request.map(NewHistoryRequest::marker);
      return RestoreTemplate.applyTo(template, ensemble, topology, backup.get(), history);
    }
    return template;
  }

  private static PodTemplateSpec baseTemplate(
      Ensemble ensemble, Role role, String configName, Topology topology, boolean bootstrap) {
    var member = MemberTemplate.of(ensemble, role, configName, bootstrap);
    return AuthTemplate.applyTo(
        TlsTemplate.applyTo(member, ensemble, topology), ensemble, topology);
  }

  private static JsonNode withOverlay(Ensemble ensemble, PodTemplateSpec template) {
    return TemplateOverlay.apply(CanonicalJson.toTree(template), ensemble.pod().template());
  }
}

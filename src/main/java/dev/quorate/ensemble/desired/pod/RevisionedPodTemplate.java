package dev.quorate.ensemble.desired.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberMount;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.Role;
import dev.quorate.model.Topology;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Optional;

/**
 * The final pod template of the voters or the observers, together with its revision. A member whose
 * pod has a different revision is restarted.
 *
 * @param revision a hash of the template and the files that it mounts. It omits what must not
 *     restart members: the additions for the first bootstrap, host aliases and DNS options, the
 *     probes, the configuration folder of the image's tools, the default selectors of placement
 *     rules, the default AdminServer address, the sync guard, and some of the scripts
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
    String revision =
        Fingerprint.of(
            withOverlay(
                ensemble,
                AdminServerTemplate.forRevision(
                    baseTemplate(
                        ensemble,
                        role,
                        resourceNames.revisionConfigMap(files.revisionHash()),
                        topology,
                        false),
                    ensemble,
                    topology)));
    var podTemplate =
        AdminServerTemplate.applyTo(
            baseTemplate(ensemble, role, files.configMapName(ensemble), topology, !formed),
            ensemble,
            topology);
    var tree =
        withOverlay(
            ensemble,
            HostAliasesTemplate.applyTo(
                KubeletProbes.applyTo(
                    ServerEnvironment.withToolConfiguration(podTemplate), ensemble),
                resourceNames,
                topology.addresses()));
    PodPlacement.fillMissingSelectors(tree, ensemble, role);
    var annotations = tree.withObject("/metadata/annotations");
    annotations.put(Labels.REVISION, revision);
    annotations.put(Labels.SYNC_GUARD, "true");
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
    if (TlsConfig.rejectsPlaintext(ensemble, topology.tls())) {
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
    if (!topology.formed()) {
      return ensemble
          .requests()
          .restore()
          .map(backup ->
              RestoreTemplate.applyTo(template, ensemble, topology, backup, Optional.empty()))
          .orElse(template);
    }
    return ensemble
        .requests()
        .newHistory()
        .filter(_ -> topology.data().restoring())
        .flatMap(request ->
            request
                .backup()
                .map(backup ->
                    RestoreTemplate.applyTo(
                        template, ensemble, topology, backup, Optional.of(request.marker()))))
        .orElse(template);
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

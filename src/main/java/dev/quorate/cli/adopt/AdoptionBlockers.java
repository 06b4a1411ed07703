package dev.quorate.cli.adopt;

import dev.quorate.carryover.TakeoverBlockers;
import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceHost;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.model.Ensemble;
import dev.quorate.model.ServerIdMapping;
import dev.quorate.model.ServerLine;
import dev.quorate.model.ShellLine;
import dev.quorate.model.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what must change before a source ensemble, which runs without Quorate, can be adopted in
 * place or migrated to new members. Each message also says how to fix the cause.
 */
final class AdoptionBlockers {
  private static final ZooKeeperVersion MIN_VERSION = new ZooKeeperVersion(3, 6, 0);

  static final String IMPORT_OFFLINE =
      "import its data offline (docs/how-to/migrate.md#migrate-offline)";

  private AdoptionBlockers() {}

  static List<String> of(SourceEnsemble source, AdoptionMode mode) {
    if (source.objects().filter(objects -> objects.firstOrdinal() != 0).isPresent()) {
      return List.of(
          "The StatefulSet sets spec.ordinals.start, but Quorate can adopt or replace only pods that are numbered from 0. Migrate the"
              + " source like virtual machines, with --servers, or "
              + IMPORT_OFFLINE
              + ".");
    }
    if (source.isStandalone() && (!mode.inPlace() || source.members().size() > 1)) {
      return List.of(
          "The source is a standalone server, which new members cannot join. It can only be adopted in place, as the only pod of"
              + " its StatefulSet. Otherwise, "
              + IMPORT_OFFLINE
              + ".");
    }
    List<String> blockers = new ArrayList<>();
    checkMembers(source, blockers);
    blockers.addAll(SecurityBlockers.of(source, mode));
    source.objects().ifPresent(objects -> checkOwner(objects, blockers));
    if (mode.inPlace()) {
      checkInPlaceAdoption(source, source.objects().orElseThrow(), blockers);
    } else {
      checkMigration(source, blockers);
    }
    return blockers;
  }

  private static void checkMembers(SourceEnsemble source, List<String> blockers) {
    source
        .members()
        .forEach((name, member) -> {
          if (member instanceof Probed.Unknown<?>(String reason)) {
            blockers.add(
                "%s is not serving: %s. All source servers must be serving; fix this server first."
                    .formatted(name, reason));
          }
        });
    source.versions().stream()
        .filter(text ->
            ZooKeeperVersion.parse(text).filter(v -> v.compareTo(MIN_VERSION) < 0).isPresent())
        .forEach(text ->
            blockers.add(
                "Source servers run ZooKeeper %s, but a migration requires %s or newer. Upgrade them first, or %s."
                    .formatted(text, MIN_VERSION, IMPORT_OFFLINE)));
    if (source.isStandalone()) {
      return;
    }
    if (source.membership() instanceof Probed.Unknown<?>(String reason)) {
      blockers.add("The source's server list is unknown: " + reason + ".");
    } else if (source.servers().size() != source.members().size()) {
      blockers.add(
          "The source configuration lists %d servers, but %d were queried. %s"
              .formatted(
                  source.servers().size(),
                  source.members().size(),
                  source.objects().isPresent()
                      ? "Wait until the source has finished scaling."
                      : "List all servers in --servers."));
    }
  }

  /** A controller would recreate what the migration replaces. */
  private static void checkOwner(SourceObjects objects, List<String> blockers) {
    var owners =
        objects
            .pravegaResource()
            .map(HasMetadata::getMetadata)
            .orElse(objects.statefulSet().getMetadata())
            .getOwnerReferences();
    for (var owner : owners) {
      blockers.add(
          owner.getKind().equals("SolrCloud")
              ? ("The SolrCloud %s owns the source, and Solr's operator would recreate it. To keep it"
                      + " that way, let the operator take the ensemble over with the Helm value"
                      + " pravegaApi.enabled=true; see docs/how-to/solr-operator.md. To separate the two,"
                      + " first set spec.zookeeperRef.connectionInfo in the SolrCloud to the"
                      + " internalConnectionString and chroot in its status.zookeeperConnectionInfo, which"
                      + " restarts Solr. Then remove the owner reference: %s")
                  .formatted(
                      owner.getName(),
                      ShellLine.format(
                          "kubectl -n %s patch zookeeperclusters.zookeeper.pravega.io %s --type=merge -p {\"metadata\":{\"ownerReferences\":null}}",
                          objects.statefulSet().getMetadata().getNamespace(),
                          objects.statefulSet().getMetadata().getName()))
              : ("The %s %s owns the source, and its controller would undo the migration. Make that controller release the source"
                      + " without deleting it, or %s.")
                  .formatted(owner.getKind(), owner.getName(), IMPORT_OFFLINE));
    }
  }

  private static void checkInPlaceAdoption(
      SourceEnsemble source, SourceObjects objects, List<String> blockers) {
    blockers.addAll(TakeoverBlockers.inStatefulSet(objects.statefulSet()));
    objects.pvcs().stream()
        .filter(pvc -> pvc.getMetadata().getDeletionTimestamp() != null)
        .forEach(pvc ->
            blockers.add(
                ("PVC %s is being deleted, so its volume is lost when the pod terminates. Do"
                        + " not restart that pod. Migrate to new members with --to instead.")
                    .formatted(pvc.getMetadata().getName())));
    objects
        .neighborsOfType(PodDisruptionBudget.class)
        .filter(pdb -> LabelSelectors.matches(pdb.getSpec().getSelector(), objects.podLabels()))
        .map(pdb -> pdb.getMetadata().getName())
        .filter(name -> !name.equals(source.name()))
        .forEach(name ->
            blockers.add(
                "The operator creates a PodDisruptionBudget (PDB), and Kubernetes cannot evict a pod"
                    + " that has two PDBs. Delete the existing PDB: "
                    + ShellLine.format(
                        "kubectl -n %s delete poddisruptionbudget %s", source.namespace(), name)));
  }

  private static void checkMigration(SourceEnsemble source, List<String> blockers) {
    if (source.needsPreparation()) {
      blockers.add(preparationBlocker(source));
    }
    source
        .committedConfig()
        .ifPresent(config -> {
          if (config.voters().size() < OriginRules.MIN_VOTERS_TO_MIGRATE
              || config.voters().size() > Ensemble.MAX_VOTERS
              || !config.observers().isEmpty()) {
            blockers.add(
                "The source must have %d to %d voters and no observers. Scale the source first."
                    .formatted(OriginRules.MIN_VOTERS_TO_MIGRATE, Ensemble.MAX_VOTERS));
          }
          if (config.servers().getLast().id().value() >= ServerIdMapping.MAX_FIRST_VOTER_ID) {
            blockers.add(
                ("The new members need higher server IDs than the source, so all server IDs of"
                        + " the source must be below %d. Change them on the source first.")
                    .formatted(ServerIdMapping.MAX_FIRST_VOTER_ID));
          }
        });
    source.servers().forEach(server -> checkHost(source, server, blockers));
    source.objects().ifPresent(objects -> checkCutover(objects, blockers));
  }

  private static void checkCutover(SourceObjects objects, List<String> blockers) {
    SourceObjects.findScaleDownProblem(objects.statefulSet()).ifPresent(blockers::add);
    String governing = objects.statefulSet().getSpec().getServiceName();
    objects
        .neighborsOfType(Service.class)
        .filter(service -> service.getMetadata().getName().equals(governing))
        .flatMap(service -> SourceNameRedirector.findAddressProblem(service).stream())
        .forEach(blockers::add);
  }

  private static void checkHost(SourceEnsemble source, ServerLine server, List<String> blockers) {
    if (server.host().matches("[^.:]*|0\\.0\\.0\\.0") || isNamespaceLocal(source, server)) {
      blockers.add(
          ("The new members cannot resolve server.%s by the host name %s. Configure every"
                  + " source server with its fully qualified domain name (FQDN) first.")
              .formatted(server.id(), server.host()));
    } else if (source.objects().isPresent()
        && SourceHost.parse(server.host())
            .filter(host -> host.belongsTo(source.namespace(), source.name()))
            .isEmpty()) {
      blockers.add(
          ("%s is not the DNS name of a pod, so the cutover could not stop or redirect that server. Migrate the source"
                  + " like virtual machines, with --servers.")
              .formatted(server.host()));
    }
  }

  /** The operator runs in a different namespace, where such a name does not resolve. */
  private static boolean isNamespaceLocal(SourceEnsemble source, ServerLine server) {
    return source.objects().isPresent() && server.host().matches("[^.]+\\.[^.]+");
  }

  private static String preparationBlocker(SourceEnsemble source) {
    String needs =
        "The source must enable dynamic reconfiguration (reconfigEnabled) and the four-letter-word commands conf and mntr"
            + (source.isHierarchical()
                ? ", and remove the group.N and weight.N lines of its hierarchical quorum"
                : "");
    return needs
        + ". Make the changes in a single rolling restart: "
        + source
            .objects()
            .map(objects -> howToPrepare(source, objects))
            .orElse(SourcePreparation.MANUAL_STEPS + ".");
  }

  /** Names the command only if it has something left to do. */
  private static String howToPrepare(SourceEnsemble source, SourceObjects objects) {
    String command =
        ShellLine.format("kubectl zk adopt prepare %s -n %s", source.name(), source.namespace());
    if (SourcePreparation.isInProgress(objects.statefulSet())) {
      return "%s. If adopt prepare was only interrupted, run it again instead: %s"
          .formatted(SourcePreparation.MANUAL_STEPS, command);
    }
    return SourcePreparation.prepare(objects.template())
            .filter(template -> !template.equals(objects.statefulSet().getSpec().getTemplate()))
            .isPresent()
        ? command
        : SourcePreparation.MANUAL_STEPS + ".";
  }
}

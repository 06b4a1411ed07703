package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.ShortHostNames;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceHost;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.migration.carryover.TakeoverBlockers;
import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what must change before a source ensemble, which runs without Quorate, can be adopted in
 * place or migrated to new members. Each message also says how to fix the cause, and the messages
 * are in the order in which the fixes work: an owner would undo all changes, and a prepared source
 * ignores changes to its server list.
 */
final class AdoptionBlockers {
  private static final ZooKeeperVersion MIN_VERSION = new ZooKeeperVersion(3, 6, 0);

  static final String IMPORT_OFFLINE =
      "import its data offline (docs/how-to/migrate.md#migrate-offline)";

  private AdoptionBlockers() {}

  static List<String> of(SourceEnsemble source, AdoptionMode mode) {
    List<String> blockers = new ArrayList<>();
    checkServing(source, blockers);
    source.objects().ifPresent(objects -> checkOwner(objects, blockers));
    checkMembers(source, blockers);
    blockers.addAll(SecurityBlockers.of(source, mode));
    if (mode.inPlace()) {
      checkInPlaceAdoption(source, source.objects().orElseThrow(), blockers);
    } else {
      checkMigration(source, blockers);
    }
    return blockers;
  }

  private static void checkServing(SourceEnsemble source, List<String> blockers) {
    source
        .members()
        .forEach((name, member) -> {
          if (member instanceof Probed.Unknown<?>(String reason)) {
            blockers.add(
                "%s is not serving: %s. All source servers must be serving; fix this server first."
                    .formatted(name, reason));
          }
        });
  }

  private static void checkMembers(SourceEnsemble source, List<String> blockers) {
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
      blockers.add(
          "The source's server list is unknown: "
              + reason
              + "."
              + source.adviceOnOutdatedServerList());
    } else if (source.servers().size() != source.members().size()) {
      blockers.add(
          "The source configuration lists %d servers, but %d were queried. %s%s"
              .formatted(
                  source.servers().size(),
                  source.members().size(),
                  source.objects().isPresent()
                      ? "Wait until the source has finished scaling."
                      : "List all servers in --servers.",
                  source.adviceOnOutdatedServerList()));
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
    source.objects().ifPresent(objects -> checkCutover(objects, blockers));
    source.committedConfig().ifPresent(config -> checkSizeAndIds(source, config, blockers));
    checkHosts(source, blockers);
    if (source.needsPreparation()) {
      blockers.add(preparationBlocker(source));
    }
  }

  private static void checkSizeAndIds(
      SourceEnsemble source, QuorumConfig config, List<String> blockers) {
    // Pravega's operator changes the dynamic configuration itself.
    boolean needsReset = config.version() != 0 && source.installer() != SourceInstaller.PRAVEGA;
    String advice =
        needsReset ? " " + ShortHostNames.RESET_STEPS : source.adviceOnOutdatedServerList();
    if (config.voters().size() < OriginRules.MIN_VOTERS_TO_MIGRATE
        || config.voters().size() > Ensemble.MAX_VOTERS
        || !config.observers().isEmpty()) {
      blockers.add(
          "The source must have %d to %d voters and no observers. Scale the source first.%s"
              .formatted(OriginRules.MIN_VOTERS_TO_MIGRATE, Ensemble.MAX_VOTERS, advice));
    }
    if (config.servers().getLast().id().value() >= ServerIdMapping.MAX_FIRST_VOTER_ID) {
      blockers.add(
          ("The new members need higher server IDs than the source, so all server IDs of"
                  + " the source must be below %d. Change them on the source first.%s")
              .formatted(ServerIdMapping.MAX_FIRST_VOTER_ID, advice));
    }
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

  private static void checkHosts(SourceEnsemble source, List<String> blockers) {
    var shortNames = new ShortHostNames(source);
    if (shortNames.exist()) {
      blockers.add(shortNames.describe());
    }
    source.servers().stream()
        .filter(server -> source.objects().isPresent() && !shortNames.contains(server))
        .filter(server ->
            SourceHost.parse(server.host())
                .filter(host -> host.belongsTo(source.namespace(), source.name()))
                .isEmpty())
        .forEach(server ->
            blockers.add(
                ("%s is not the DNS name of a pod, so the cutover could not stop or redirect that server. Migrate the source"
                        + " like virtual machines, with --servers.")
                    .formatted(server.host())));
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

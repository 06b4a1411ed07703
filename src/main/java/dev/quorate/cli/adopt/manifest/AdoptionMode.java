package dev.quorate.cli.adopt.manifest;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.VolumePath;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.EnsembleOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * How Quorate takes over an existing ensemble: in place if nothing prevents that, otherwise by
 * migration to new members, or else offline.
 *
 * @param inPlaceBlockers why it cannot keep its pods and volumes; empty if it can, or if the user
 *     asked for a migration
 * @param offlineReason why the source can only be migrated offline; empty for the other methods
 * @param namespace the namespace of the new ZookeeperCluster
 */
public record AdoptionMode(
    boolean inPlace,
    List<String> inPlaceBlockers,
    Optional<String> offlineReason,
    String namespace,
    String name) {

  /**
   * Returns a migration to the cluster that the user named.
   *
   * @param to {@code name} or {@code namespace/name}
   */
  public static AdoptionMode migrateTo(SourceEnsemble source, String to) {
    var target = parseTarget(to, source.namespace());
    if (source.objects().isPresent()
        && target.equals(parseTarget(source.name(), source.namespace()))) {
      throw new CommandException(
          ("--to must differ from the source %s. Choose a different"
                  + " name or namespace for the new ZookeeperCluster.")
              .formatted(source.name()));
    }
    return toNewMembers(source, target.namespace(), target.cluster());
  }

  private static AdoptionMode toNewMembers(SourceEnsemble source, String namespace, String name) {
    return new AdoptionMode(false, List.of(), OfflineReasons.find(source, false), namespace, name);
  }

  public boolean isOffline() {
    return offlineReason.isPresent();
  }

  /** Parses {@code name} or {@code namespace/name}. The result has no cluster domain. */
  public static ResourceNames parseTarget(String to, String defaultNamespace) {
    var parts = to.strip().split("/", 2);
    boolean hasNamespace = parts.length == 2 && !parts[0].isEmpty();
    return new ResourceNames(
        hasNamespace ? parts[0] : defaultNamespace, parts[parts.length - 1], "");
  }

  /** Returns the labels of the members' pods, given those of {@code spec.pod.labels}. */
  Map<String, String> memberLabels(Map<String, String> podLabels) {
    var labels = new TreeMap<>(podLabels);
    labels.putAll(Labels.memberLabels(name, Role.VOTER));
    return labels;
  }

  /** Chooses the least costly mode: in place if possible. */
  public static AdoptionMode of(SourceEnsemble source) {
    if (source.objects().isEmpty()) {
      return toNewMembers(source, source.namespace(), source.name());
    }
    var objects = source.objects().get();
    var reasons = findInPlaceBlockers(source, objects);
    var offline = OfflineReasons.find(source, reasons.isEmpty());
    boolean inPlace = reasons.isEmpty() && offline.isEmpty();
    // A user who tried to remove these reasons would replace a pod, and lose its data.
    boolean isEditUnsafe =
        objects.isDeployment() || (offline.isPresent() && !source.ephemeralDirectories().isEmpty());
    return new AdoptionMode(
        inPlace,
        isEditUnsafe ? List.of() : reasons,
        offline,
        source.namespace(),
        inPlace ? source.name() : migrationName(source));
  }

  /** Returns the name that is suggested for the new cluster of a migration. */
  public static String migrationName(SourceEnsemble source) {
    return source.name().equals("zk") ? "ensemble" : "zk";
  }

  private static List<String> findInPlaceBlockers(SourceEnsemble source, SourceObjects objects) {
    List<String> blockers = new ArrayList<>();
    var statefulSetSpec = objects.statefulSet().getSpec();
    if (source.name().length() > ZookeeperCluster.LONGEST_NAME) {
      blockers.add(
          "The StatefulSet's name is longer than %d characters."
              .formatted(ZookeeperCluster.LONGEST_NAME));
    }
    if (objects.replicas() % 2 == 0 && source.installer() != SourceInstaller.PRAVEGA) {
      blockers.add("The ensemble has an even number of members.");
    }
    if (!ResourceKeys.SERVER_CONTAINER.equals(
        StatefulSetSettings.serverContainer(objects.statefulSet()).getName())) {
      blockers.add(
          "The ZooKeeper container is not named %s.".formatted(ResourceKeys.SERVER_CONTAINER));
    }
    if (statefulSetSpec.getSelector().getMatchLabels().containsKey(Labels.MANAGED_BY)) {
      blockers.add(
          "The StatefulSet selects its pods by the label %s, which Quorate sets to a different value."
              .formatted(Labels.MANAGED_BY));
    }
    if (!(source.name() + "-headless").equals(statefulSetSpec.getServiceName())) {
      blockers.add("The StatefulSet's serviceName is not %s-headless.".formatted(source.name()));
    }
    if (SourceEnsembleReader.clientPort(source.settings()) != ServerLine.CLIENT_PORT) {
      blockers.add("The servers' client port is not %d.".formatted(ServerLine.CLIENT_PORT));
    }
    if (source.isHierarchical()) {
      blockers.add("The servers use a hierarchical quorum (group.N and weight.N in zoo.cfg).");
    }
    checkVolumes(source, objects).ifPresent(blockers::add);
    checkServerLines(source).ifPresent(blockers::add);
    return blockers;
  }

  private static Optional<String> checkVolumes(SourceEnsemble source, SourceObjects objects) {
    var templates = objects.pvcTemplateNames();
    if (templates.isEmpty()) {
      return Optional.of("The StatefulSet has no volumeClaimTemplates.")
          .filter(_ -> source.installer() != SourceInstaller.PRAVEGA);
    }
    String data = source.settings().dataDir();
    String log = source.settings().dataLogDir();
    var expectedTemplates =
        log.equals(data)
            ? Set.of(MemberMount.DATA.volume())
            : Set.of(MemberMount.DATA.volume(), MemberMount.DATALOG.volume());
    boolean fits =
        Set.copyOf(templates).equals(expectedTemplates)
            && objects
                .locate(data)
                .filter(path -> path.volume().equals(MemberMount.DATA.volume()))
                .isPresent()
            && (log.equals(data)
                || objects
                    .locate(log)
                    .equals(Optional.of(new VolumePath(MemberMount.DATALOG.volume(), ""))));
    return fits
        ? Optional.empty()
        : Optional.of(
            ("The source has dataDir %s, dataLogDir %s and the"
                    + " volumeClaimTemplates %s. Quorate requires both directories on a"
                    + " template named data, or on two templates named data and datalog. Do not change"
                    + " dataDir or dataLogDir for this, because the servers would start without their data.")
                .formatted(data, log, templates));
  }

  /**
   * Checks that the servers have the host names, roles and ports that Quorate would give them.
   * Adobe's operator and Helm charts can configure other host names.
   */
  private static Optional<String> checkServerLines(SourceEnsemble source) {
    var servers = source.servers();
    int firstId = servers.isEmpty() ? 0 : servers.getFirst().id().value();
    var names =
        new ResourceNames(
            source.namespace(),
            source.name(),
            "",
            new EnsembleOrigin(
                new ServerIdMapping(Math.min(firstId, ServerIdMapping.MAX_FIRST_VOTER_ID)),
                Optional.of(Adoption.FROM_PRAVEGA),
                Optional.empty()));
    return servers.stream()
        .filter(server ->
            server.role() != Role.VOTER
                || server.quorumPort() != ServerLine.QUORUM_PORT
                || server.electionPort() != ServerLine.ELECTION_PORT
                || !names.isManagedInAnyDomain(server))
        .findFirst()
        .map(server ->
            ("The source configuration contains %s. Quorate requires voters with host"
                    + " names in the Service %s-headless, and the default ports.")
                .formatted(server.render(), source.name()));
  }
}

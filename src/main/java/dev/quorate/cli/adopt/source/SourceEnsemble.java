package dev.quorate.cli.adopt.source;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.znode.AclSample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The observed state of a source ensemble: an ensemble that runs without Quorate and that {@code
 * adopt check} examines for a takeover.
 *
 * @param objects its Kubernetes objects; empty if it runs outside of Kubernetes
 * @param members what each server reports about itself, by pod name or address
 * @param unread what could not be read, each with the reason and what to do
 */
public record SourceEnsemble(
    String namespace,
    String name,
    SourceInstaller installer,
    ServerSettings settings,
    Optional<SourceObjects> objects,
    Map<String, Probed<SourceServer>> members,
    AclSample acls,
    SourceCredentials credentials,
    List<String> unread) {

  public Stream<SourceServer> servingMembers() {
    return members.values().stream().flatMap(member -> member.ifKnown().stream());
  }

  /** Returns the distinct ZooKeeper versions that the serving members report. */
  public List<String> versions() {
    return servingMembers().map(SourceServer::version).distinct().sorted().toList();
  }

  public boolean isStandalone() {
    return servingMembers().anyMatch(member -> member.mode() == ServerMode.STANDALONE);
  }

  /** Returns whether a restarted server could copy the data from a quorum of other servers. */
  public boolean isRedundant() {
    return !isStandalone() && members.size() >= OriginRules.MIN_VOTERS_TO_MIGRATE;
  }

  /** Returns dataDir and any separate dataLogDir; empty unless their absolute paths are known. */
  public List<String> directories() {
    var directories = Stream.of(settings.dataDir(), settings.dataLogDir()).distinct().toList();
    return directories.stream().allMatch(path -> path.startsWith("/")) ? directories : List.of();
  }

  /** Returns the {@link #directories} that are lost when a pod is replaced. */
  public List<String> ephemeralDirectories() {
    return objects.stream()
        .flatMap(found -> directories().stream().filter(path -> !found.isPersistent(path)))
        .toList();
  }

  /** Returns the server list that the leader reports. */
  public Probed<SourceMembership> membership() {
    return servingMembers()
        .filter(member -> member.mode() == ServerMode.LEADER)
        .findFirst()
        .map(SourceServer::membership)
        .orElse(Probed.unknown("no server is the leader; restore the quorum first"));
  }

  /**
   * Returns what to append to a problem of the server list, or an empty text. Without {@code conf},
   * the list comes from {@code /zookeeper/config}, which a restarted leader loads from its
   * snapshot.
   */
  public String adviceOnOutdatedServerList() {
    boolean isFromZnode =
        servingMembers()
            .filter(server -> server.mode() == ServerMode.LEADER)
            .anyMatch(leader -> !leader.answersConfAndMntr() && leader.settings().isEmpty());
    return isFromZnode
        ? " The leader may report an outdated server list. To prevent that, add conf to 4lw.commands.whitelist, and restart the servers."
        : "";
  }

  public boolean isHierarchical() {
    return membership()
        .ifKnown()
        .filter(membership -> !membership.hierarchy().isEmpty())
        .isPresent();
  }

  public Optional<QuorumConfig> committedConfig() {
    return membership().ifKnown().map(SourceMembership::config);
  }

  public List<ServerLine> servers() {
    return committedConfig().map(QuorumConfig::servers).orElse(List.of());
  }

  /**
   * Returns whether {@code adopt prepare} must change the source before a migration. A prepared
   * source allows dynamic reconfiguration and the commands {@code conf} and {@code mntr}, and has
   * no groups or weights.
   */
  public boolean needsPreparation() {
    if (membership().ifKnown().isEmpty()) {
      // Only the server list shows whether dynamic reconfiguration is enabled. Without it,
      // a rejected command is the only proof that the source is not prepared.
      return servingMembers().anyMatch(server -> !server.answersConfAndMntr());
    }
    return isHierarchical() || servingMembers().anyMatch(server -> !server.isPrepared());
  }
}

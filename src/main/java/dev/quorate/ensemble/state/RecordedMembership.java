package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Optional;

/**
 * The content of the membership ConfigMap, in which the operator records the servers of an ensemble
 * and the settings that it has to keep. If a server line cannot be parsed, the whole record is
 * unknown rather than shorter.
 *
 * @param history ID of the history (one lineage of the ensemble's data) that volumes must belong
 *     to; empty until a recovery or in-place restore starts a new one
 * @param awaitsSecondVoter whether a new ensemble has one voter only because it restores a backup
 * @param adminOnLoopback whether the ensemble was created with AdminServers that listen only on the
 *     loopback interface
 * @param version the ZooKeeper version that was last desired
 * @param previousVersion the version to return to; see {@code PinnedVersion}
 * @param lastRunningVersion the oldest version that members ran when one last responded; empty if
 *     it was never recorded
 * @param assignedUsers whether the Kubernetes cluster assigned the Unix UIDs of the member pods
 */
public record RecordedMembership(
    List<ServerLine> servers,
    boolean formed,
    Optional<String> history,
    boolean awaitsSecondVoter,
    boolean adminOnLoopback,
    ZooKeeperVersion version,
    Optional<ZooKeeperVersion> previousVersion,
    Optional<ZooKeeperVersion> lastRunningVersion,
    boolean assignedUsers,
    MemberRecords memberRecords,
    AccessRulesStage accessRules) {

  /** The version of an ensemble whose spec names no version and whose ConfigMap records none. */
  public static final ZooKeeperVersion FALLBACK_VERSION = new ZooKeeperVersion(3, 9, 5);

  public RecordedMembership {
    servers = List.copyOf(servers);
  }
}

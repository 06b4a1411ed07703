package dev.quorate.testing;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import java.util.Map;
import java.util.TreeMap;

/** Describes the servers of an ensemble that are not pods managed by the operator. */
final class ExternalServersBuilder {
  /** The number of external servers that the leader counts as synced. */
  int synced;

  private final Map<MemberId, Probed<Boolean>> followerStates = new TreeMap<>();

  void setFollowing(int id, Probed<Boolean> follows) {
    followerStates.put(new MemberId(id), follows);
  }

  /**
   * Returns whether each external server reports that it follows. If the leader counts any as
   * synced, all of them follow, unless {@link #setFollowing} has overridden that.
   */
  Map<MemberId, Probed<Boolean>> followerStates(QuorumConfig config, ResourceNames resourceNames) {
    Map<MemberId, Probed<Boolean>> all = new TreeMap<>();
    config.servers().stream()
        .filter(server -> synced > 0 && !resourceNames.isManaged(server))
        .forEach(server -> all.put(server.id(), Probed.known(true)));
    all.putAll(followerStates);
    return all;
  }
}

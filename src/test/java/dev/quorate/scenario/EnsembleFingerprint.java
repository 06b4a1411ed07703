package dev.quorate.scenario;

import dev.quorate.testing.EnsembleObjects;
import java.util.List;

/**
 * The values that change if anything touches an ensemble or one of its objects.
 *
 * @param objects the ensemble's objects with their resource versions
 * @param pods the pod UIDs
 * @param processes the process IDs of the members
 * @param restarts the total number of container restarts
 * @param epoch the leader's epoch
 */
public record EnsembleFingerprint(
    List<String> objects,
    List<String> pods,
    List<Long> processes,
    int restarts,
    long epoch,
    List<String> modes) {

  public static EnsembleFingerprint of(RunningCluster cluster, String ensemble) {
    var liveMembers = cluster.liveMembers(ensemble);
    return new EnsembleFingerprint(
        new EnsembleObjects(cluster.local().client(), ensemble).resourceVersions(),
        liveMembers.uids(),
        liveMembers.pids(),
        liveMembers.restarts(),
        liveMembers.epoch(),
        liveMembers.modes());
  }
}

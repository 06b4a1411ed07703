package dev.quorate.desired.config;

import dev.quorate.model.Ensemble;
import java.util.Map;

/** How long members wait for one another; in ticks but for the tick, which is in milliseconds. */
final class TimingConfig implements ZooCfgFragment {

  @Override
  public Map<String, String> defaults(Ensemble ensemble) {
    return Map.of(
        "tickTime", "2000",
        // Must cover the transfer of a snapshot.
        "initLimit", "10",
        "syncLimit", "5",
        // Else it follows initLimit: a large one for large data would make elections slow too.
        "connectToLearnerMasterLimit", "5",
        // A member that has not missed the leader yet drops the votes of others. They are repeated
        // after so many milliseconds.
        "fastleader.minNotificationInterval", "50",
        // A follower tries five times, and the first time is mostly too early: a long pause until
        // the next one makes every election longer.
        "leaderConnectDelayDuringRetryMs", "200",
        // When the new leader is slower than that, both elect again after so many milliseconds.
        // Else they would wait for initLimit, and nobody could write.
        "leader.maxTimeToWaitForEpoch", "2000");
  }
}

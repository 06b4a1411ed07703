package dev.quorate.model.job;

import java.time.Instant;

/**
 * The data to restore, and the settings of the members that have to load it.
 *
 * @param backup its name; absent for the newest one
 * @param until transactions up to that time follow the backup; absent for none
 * @param keepsTimedNodes whether the ensemble supports TTL znodes
 * @param limits of its members; absent in a pod that an earlier release has created
 */
public record WantedData(
    StoragePlace place,
    String backup,
    Instant until,
    boolean keepsTimedNodes,
    MemberLimits limits) {

  public WantedData {
    limits = limits == null ? MemberLimits.UNKNOWN : limits;
  }

  /** For members whose limits are unknown. */
  public WantedData(StoragePlace place, String backup, Instant until, boolean keepsTimedNodes) {
    this(place, backup, until, keepsTimedNodes, MemberLimits.UNKNOWN);
  }
}

package dev.quorate.testing;

import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.ServerLine;
import java.util.List;
import java.util.Optional;

/** Creates membership records for tests. */
public final class RecordedMemberships {
  private RecordedMemberships() {}

  /** Creates the record of an ensemble without a recorded version. */
  public static RecordedMembership of(
      List<ServerLine> servers, boolean formed, Optional<String> history, boolean adminOnLoopback) {
    return of(servers, formed, history, adminOnLoopback, MemberRecords.NONE);
  }

  /** Creates the same record with entries for single members. */
  public static RecordedMembership of(
      List<ServerLine> servers,
      boolean formed,
      Optional<String> history,
      boolean adminOnLoopback,
      MemberRecords records) {
    return new RecordedMembership(
        servers,
        formed,
        history,
        false,
        adminOnLoopback,
        RecordedMembership.FALLBACK_VERSION,
        Optional.empty(),
        Optional.empty(),
        false,
        records,
        AccessRulesStage.NONE);
  }
}

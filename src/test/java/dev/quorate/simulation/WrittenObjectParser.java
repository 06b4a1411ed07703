package dev.quorate.simulation;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.simulation.SimState.MembershipRecord;
import java.util.Arrays;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Parses what the operator writes to Kubernetes objects into the types of the simulation. */
final class WrittenObjectParser {
  private static final int HEX = 16;

  private WrittenObjectParser() {}

  static MembershipRecord parseMembership(String servers) {
    int voters = 0;
    int observers = 0;
    for (String line : servers.lines().toList()) {
      var server = ServerLine.parse(line).orElseThrow();
      int bit = 1 << MemberBitSet.bitOf(server.id());
      voters |= server.role() == Role.VOTER ? bit : 0;
      observers |= server.role() == Role.OBSERVER ? bit : 0;
    }
    return new MembershipRecord(new MemberBitSet(voters), new MemberBitSet(observers), true, 0);
  }

  static long parseVersion(String hex) {
    return hex == null ? VoterConfig.NONE.version() : Long.parseLong(hex, HEX);
  }

  static MemberBitSet parseIds(String text) {
    return MemberBitSet.of(
        Arrays.stream(text.split(","))
            .filter(t -> !t.isEmpty())
            .map(t -> new MemberId(Integer.parseInt(t)))
            .collect(Collectors.toCollection(TreeSet::new)));
  }
}

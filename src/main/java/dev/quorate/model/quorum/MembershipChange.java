package dev.quorate.model.quorum;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An incremental ZooKeeper {@code reconfig} request. To change the role or addresses of a
 * configured member, let it join again. ZooKeeper commits a new configuration version even if the
 * line is unchanged, so callers must compare first.
 */
public record MembershipChange(List<ServerLine> joining, SortedSet<MemberId> leaving) {

  public MembershipChange {
    joining = List.copyOf(joining);
    leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
    if (joining.isEmpty() && leaving.isEmpty()) {
      throw new IllegalArgumentException(
          "a membership change must add or remove at least one server");
    }
  }

  /** Returns the servers of the dynamic configuration after this change. */
  public List<ServerLine> applyTo(QuorumConfig before) {
    var staying =
        before.servers().stream()
            .filter(server -> !leaving.contains(server.id()))
            .filter(server -> joining.stream().noneMatch(line -> line.id().equals(server.id())));
    return Stream.concat(staying, joining.stream()).toList();
  }

  /** Creates a change that adds one member or changes its role. */
  public static MembershipChange join(ServerLine member) {
    return new MembershipChange(List.of(member), Collections.emptySortedSet());
  }

  /** Creates a change that removes one member. */
  public static MembershipChange leave(MemberId member) {
    return new MembershipChange(List.of(), new TreeSet<>(List.of(member)));
  }
}

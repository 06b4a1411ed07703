package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import java.util.Comparator;
import java.util.List;

/**
 * The entries of the committed dynamic configuration that the operator did not write, for example
 * after a manual {@code reconfig}.
 *
 * @param misaddressed managed members with wrong addresses, in the order of correction: the leader
 *     last (invariant I6)
 * @param unmanaged unmanaged servers, which the operator never changes
 */
public record MembershipDrift(List<ServerLine> misaddressed, List<ServerLine> unmanaged) {
  public MembershipDrift {
    misaddressed = List.copyOf(misaddressed);
    unmanaged = List.copyOf(unmanaged);
  }

  /** Finds the drift in the configuration that the quorum has committed. */
  public static MembershipDrift of(
      QuorumConfig committed, QuorumView quorum, ResourceNames resourceNames) {
    return new MembershipDrift(
        committed.servers().stream()
            .filter(server -> !quorum.external().contains(server.id()))
            .filter(server -> !server.equals(desiredServerLine(resourceNames, server, committed)))
            .sorted(
                Comparator.comparing(s -> quorum.knownLeader().filter(s.id()::equals).isPresent()))
            .toList(),
        committed.servers().stream()
            .filter(server -> quorum.external().contains(server.id()))
            .toList());
  }

  /** Returns the correct server line for a managed member in its current role. */
  public static ServerLine desiredServerLine(
      ResourceNames resourceNames, ServerLine server, QuorumConfig committed) {
    return resourceNames.serverLine(server.id(), server.role(), committed.servers());
  }

  /**
   * Whether the correction affects only clients, because the quorum and election addresses stay the
   * same. Removing a client port does not qualify: ZooKeeper 3.10 then stops the server.
   */
  public static boolean affectsOnlyClients(ServerLine committed, ServerLine desired) {
    return !desired.lacksClientPorts()
        && committed.host().equals(desired.host())
        && committed.quorumPort() == desired.quorumPort()
        && committed.electionPort() == desired.electionPort();
  }

  /** Returns the message that tells the user how to remove an unmanaged server. */
  public static String removalAdvice(ServerLine server, ResourceNames resourceNames) {
    if (resourceNames.origin().isSourceServer(server)) {
      return "%s is a server of the migration's source, which leaves during the cutover"
          .formatted(server.render());
    }
    return ("%s is not managed by the operator, which does not remove it; if the server does not"
            + " belong in the ensemble, remove it as the superuser (Secret %s): reconfig -remove %s")
        .formatted(server.render(), resourceNames.superuserSecret(), server.id());
  }

  /**
   * Explains why an unmanaged voter is not known to be synced. The text follows the server's name.
   */
  public static String explainNotSynced(MemberId id, QuorumView quorum) {
    return switch (quorum
        .reportedFollowing()
        .getOrDefault(id, Probed.unknown("the operator has not queried it yet"))) {
      case Probed.Known<Boolean>(Boolean follows) when follows ->
          "the leader does not count every voter as synced";
      case Probed.Known<Boolean> _ ->
          "the server does not follow the leader yet: it is connecting or copying the leader's data";
      case Probed.Unknown<Boolean>(String cause) ->
          ("the operator cannot check whether the server is synced (%s); allow the operator to"
                  + " reach its client port, and add srvr to its 4lw.commands.whitelist")
              .formatted(cause);
    };
  }

  /** Returns the name of an unmanaged server in messages, since it has no pod name. */
  public static String displayName(MemberId id) {
    return "server." + id;
  }
}

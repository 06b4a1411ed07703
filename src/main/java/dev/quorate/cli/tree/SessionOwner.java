package dev.quorate.cli.tree;

import dev.quorate.cli.cluster.ClientPods;
import dev.quorate.cli.cluster.ClientSurvey;
import java.util.List;

/**
 * The client whose session owns an ephemeral znode.
 *
 * @param state {@code connected}, {@code disconnected} or {@code unknown}; only a connected client
 *     has the other values
 */
public record SessionOwner(String state, String address, String member, String pod) {
  /** No member has a connection for the session. It expires unless the client returns. */
  public static final SessionOwner DISCONNECTED =
      new SessionOwner("disconnected", null, null, null);

  /** The client may be connected to a member that did not answer. */
  public static final SessionOwner UNKNOWN = new SessionOwner("unknown", null, null, null);

  public static SessionOwner find(String session, ClientSurvey survey, ClientPods pods) {
    for (var member : survey.members().entrySet()) {
      for (var connection : member.getValue().ifKnown().orElse(List.of())) {
        if (connection.session().equals(session)) {
          return new SessionOwner(
              "connected", connection.address(), member.getKey(), pods.nameOf(connection.host()));
        }
      }
    }
    return survey.unknown().isEmpty() ? DISCONNECTED : UNKNOWN;
  }
}

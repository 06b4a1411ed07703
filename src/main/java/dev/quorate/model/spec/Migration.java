package dev.quorate.model.spec;

import dev.quorate.model.quorum.ServerLine;
import java.util.List;

/**
 * A live migration from an external source ensemble, whose servers are replaced by members that the
 * operator manages.
 *
 * @param servers the voters of the source, as they appear in its dynamic configuration; the last
 *     one is removed first
 * @param forward whether votes are transferred to the new members; otherwise they stay with the
 *     source or are returned to it
 */
public record Migration(List<ServerLine> servers, boolean forward) {

  public Migration {
    servers = List.copyOf(servers);
  }

  /** Returns whether a configured server belongs to the source ensemble. */
  public boolean isSourceServer(ServerLine server) {
    return servers.stream()
        .anyMatch(s -> s.id().equals(server.id()) && s.host().equalsIgnoreCase(server.host()));
  }

  /**
   * Returns whether any source server is still in the dynamic configuration. After the last one is
   * removed, the migration is permanently finished.
   */
  public boolean isInProgress(List<ServerLine> configured) {
    return configured.stream().anyMatch(this::isSourceServer);
  }
}

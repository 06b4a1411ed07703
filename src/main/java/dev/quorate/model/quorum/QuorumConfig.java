package dev.quorate.model.quorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A dynamic configuration that ZooKeeper has committed. It has the servers, ordered by ID, and the
 * version, which is the zxid of the reconfiguration or 0 before the first commit.
 */
public record QuorumConfig(long version, List<ServerLine> servers) {
  private static final String VERSION_PREFIX = "version=";

  public QuorumConfig {
    servers = servers.stream().sorted(Comparator.comparing(ServerLine::id)).toList();
  }

  /**
   * Parses {@code /zookeeper/config} or the membership section of the {@code conf} command: server
   * lines followed by {@code version=<hex>}. Returns empty if a line is invalid, an ID appears
   * twice, or there is no voter, because a partial result must not be used.
   */
  public static Optional<QuorumConfig> parse(String text) {
    List<ServerLine> servers = new ArrayList<>();
    Optional<Long> version = Optional.empty();
    for (String line : text.lines().map(String::strip).filter(l -> !l.isEmpty()).toList()) {
      if (line.startsWith(VERSION_PREFIX) && version.isEmpty()) {
        version = parseHex(line.substring(VERSION_PREFIX.length()));
        if (version.isEmpty()) {
          return Optional.empty();
        }
        continue;
      }
      var server = ServerLine.parse(line);
      if (server.isEmpty()) {
        return Optional.empty();
      }
      servers.add(server.get());
    }
    var config = version.map(v -> new QuorumConfig(v, servers));
    return config.filter(c -> c.hasDistinctIds() && !c.voters().isEmpty());
  }

  private static Optional<Long> parseHex(String text) {
    try {
      return Optional.of(Long.parseUnsignedLong(text, 16));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  private boolean hasDistinctIds() {
    return servers.stream().map(ServerLine::id).distinct().count() == servers.size();
  }

  public SortedSet<MemberId> voters() {
    return members(Role.VOTER);
  }

  public SortedSet<MemberId> observers() {
    return members(Role.OBSERVER);
  }

  /**
   * Returns the IDs of the members that are configured with the role, regardless of their ID range.
   */
  public SortedSet<MemberId> members(Role role) {
    SortedSet<MemberId> ids = new TreeSet<>();
    for (var server : servers) {
      if (server.role() == role) {
        ids.add(server.id());
      }
    }
    return java.util.Collections.unmodifiableSortedSet(ids);
  }

  /** Returns the member's server line, or empty if the member is not in the configuration. */
  public Optional<ServerLine> server(MemberId id) {
    return servers.stream().filter(s -> s.id().equals(id)).findFirst();
  }

  /**
   * Returns the version in hexadecimal, as ZooKeeper prints it. All external representations use
   * this format.
   */
  public String versionHex() {
    return Long.toHexString(version);
  }

  /** Returns the number of voters that form a quorum. */
  public int majority() {
    return voters().size() / 2 + 1;
  }

  /**
   * Renders the server lines for members that have not joined yet, in a format that every ZooKeeper
   * version can parse.
   */
  public String renderForJoiners() {
    return String.join("\n", servers.stream().map(ServerLine::renderForJoiners).toList()) + "\n";
  }
}

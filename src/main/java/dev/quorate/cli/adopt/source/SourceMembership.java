package dev.quorate.cli.adopt.source;

import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The server list of a source ensemble.
 *
 * @param hierarchy the {@code group.N} and {@code weight.N} lines of a hierarchical quorum, which
 *     the operator does not support; empty for a majority quorum
 */
public record SourceMembership(QuorumConfig config, Map<String, String> hierarchy) {

  /** Parses the content of {@code /zookeeper/config}. */
  static Optional<SourceMembership> parse(String text) {
    var lines =
        text.lines()
            .collect(Collectors.partitioningBy(line -> line.matches("(group|weight)\\.\\d+=.*")));
    return QuorumConfig.parse(String.join("\n", lines.get(false)))
        .map(config ->
            new SourceMembership(
                config, ServerSettings.parseZooCfg(String.join("\n", lines.get(true)))));
  }

  /** Returns the server that is a quorum on its own because of its weight. */
  public Optional<ServerLine> findDominantServer() {
    long total = weights().stream().mapToLong(Long::longValue).sum();
    return config.servers().stream()
        .filter(server -> !hierarchy.isEmpty() && 2 * weight(server) > total)
        .findFirst();
  }

  /**
   * Returns whether servers can change to a majority quorum one at a time, because an old and a new
   * quorum always share a server. A dominant server must change first.
   */
  public boolean canChangeToMajority() {
    long groups = hierarchy.keySet().stream().filter(key -> key.startsWith("group.")).count();
    return groups <= 1
        && (weights().stream().distinct().count() == 1 || findDominantServer().isPresent());
  }

  private List<Long> weights() {
    return config.servers().stream().map(this::weight).toList();
  }

  private long weight(ServerLine server) {
    return Long.parseLong(hierarchy.getOrDefault("weight." + server.id(), "1"));
  }
}

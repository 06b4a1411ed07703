package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.tree.ScannedZnode;
import dev.quorate.cli.tree.ZnodeSelection;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options with which the {@code tree} command scans a whole subtree. */
final class ScanOptions {
  private static final int MAX_LIMIT = 10_000;

  private enum Measure {
    ZNODES,
    BYTES
  }

  @Option(
      names = "--largest",
      paramLabel = "znodes|bytes",
      description = "Scan PATH, and list its subtrees by size, largest first.")
  private Measure largest;

  @Option(
      names = "--find",
      paramLabel = "PATTERN",
      description =
          "Scan PATH for znodes whose name matches, or whose path if PATTERN has a slash."
              + " * matches any text, and ? one character.")
  String pattern;

  @Option(
      names = "--owners",
      description =
          "Scan PATH for ephemeral znodes, such as locks, and list their sessions,"
              + " client addresses and pods, oldest first.")
  boolean owners;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "20",
      description = "Maximum number of results of a scan (default: ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = "--rate",
      paramLabel = "COUNT",
      defaultValue = "5000",
      description = "Maximum requests per second of a scan (default: ${DEFAULT-VALUE}).")
  int rate;

  boolean isRequested() {
    return largest != null || pattern != null || owners;
  }

  void validate(ParseResult given) {
    require(
        Stream.of("--largest", "--find", "--owners").filter(given::hasMatchedOption).count() < 2,
        "Use only one of --largest, --find and --owners.");
    require(
        isRequested() || Stream.of("--limit", "--rate").noneMatch(given::hasMatchedOption),
        "--limit and --rate require --largest, --find or --owners.");
    require(
        !isRequested() || !given.hasMatchedOption("--children"),
        "--children does not apply to a scan; use --limit.");
    require(limit >= 1 && limit <= MAX_LIMIT, "--limit must be from 1 to " + MAX_LIMIT + ".");
    require(rate >= 1, "--rate must be at least 1.");
    require(
        pattern == null || pattern.matches("[^/]+|[/*].*[^/]"),
        "--find needs a name or a path. A path must start with / or *, and not end with /.");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new CommandException(message);
    }
  }

  ZnodeSelection selection(int depth) {
    Predicate<ScannedZnode> shown = znode -> znode.depth() <= depth;
    if (owners) {
      var ephemeral = shown.and(z -> z.metadata() != null && z.metadata().isEphemeral());
      return new ZnodeSelection(ephemeral, z -> z.metadata().createdZxid(), limit);
    }
    if (pattern != null) {
      var glob = ZnodeSelection.glob(pattern);
      return new ZnodeSelection(shown.and(z -> glob.test(z.path())), _ -> 0, limit);
    }
    return new ZnodeSelection(
        shown,
        z -> -(largest == Measure.BYTES ? z.subtree().bytes() : z.subtree().znodes()),
        limit);
  }
}

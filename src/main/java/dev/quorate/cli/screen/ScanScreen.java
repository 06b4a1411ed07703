package dev.quorate.cli.screen;

import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Renders the znodes that a scan has selected, with their subtrees' sizes or with their owners. */
public final class ScanScreen {
  private ScanScreen() {}

  public static List<String> of(TreeReport report, boolean showsOwners, ColorMode colorMode) {
    if (report.znodes().isEmpty()) {
      var where = report.unknown().isEmpty() ? "" : " in the part that could be read";
      return List.of(
          "No %s znodes found%s.".formatted(showsOwners ? "ephemeral" : "matching", where));
    }
    var table =
        showsOwners
            ? new Table("SESSION", "CLIENT", "POD", "MEMBER", "PATH")
            : new Table("ZNODES", "BYTES", "CHILDREN", "PATH");
    for (var znode : report.znodes()) {
      table.addRow((showsOwners ? ownerRow(znode) : sizeRow(znode)).toList());
    }
    return table.lines(colorMode);
  }

  private static Stream<String> sizeRow(TreeReport.Znode znode) {
    var size = znode.subtree();
    var bound = size.complete() ? "" : ">=";
    return Stream.of(
        bound + size.znodes(),
        bound + HumanFormat.bytes((double) size.bytes()),
        Objects.toString(znode.children(), "?"),
        znode.path());
  }

  private static Stream<String> ownerRow(TreeReport.Znode znode) {
    var owner = znode.owner();
    var client = Objects.toString(owner.address(), owner.state());
    return Stream.of(znode.session(), client, owner.pod(), owner.member(), znode.path());
  }
}

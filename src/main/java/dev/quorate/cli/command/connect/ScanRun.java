package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClientPods;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.PacingClock;
import dev.quorate.cli.screen.TreeReport;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.cli.tree.MemberSession;
import dev.quorate.cli.tree.PacedScan;
import dev.quorate.cli.tree.SessionOwner;
import dev.quorate.cli.tree.ZnodeSelection;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Runs the scan that the options of the {@code tree} command ask for. */
record ScanRun(CommandContext context, ApiConnection api, String cluster, ScanOptions options) {
  TreeReport run(MemberSession session, String path, int depth) throws InterruptedException {
    switch (session.lookUp(List.of(new ZnodeBrowser.Query(path, false))).getFirst()) {
      case ZnodeLookup.NotFound _ -> throw new CommandException(path + " does not exist.");
      case ZnodeLookup.Denied _ ->
          throw new CommandException(
              "The ACL of %s denies access. Add --superuser.".formatted(path));
      case ZnodeLookup.Found _ -> {}
    }
    var selection = options.selection(depth);
    var progress = new ProgressPrinter(context.err());
    var clock = PacingClock.of(context.sleeper());
    var gaps =
        new PacedScan(session::lookUp, options.rate, clock, progress::print)
            .run(path, selection, options.pattern != null);
    if (options.owners) {
      return withOwners(selection, gaps);
    }
    var znodes =
        selection.znodes().stream()
            .map(
                znode -> TreeReport.Znode.of(znode.path(), znode.metadata(), znode.subtree(), null))
            .toList();
    return new TreeReport(znodes, selection.isTruncated(), gaps);
  }

  /** Reads the connections after the scan, so that they include the sessions of all its znodes. */
  private TreeReport withOwners(ZnodeSelection selection, List<String> gaps) {
    var members = new ClusterReader(api, context).readWithoutMembers(cluster).requirePods();
    var reader = new LiveMemberReader(context.routes(), api);
    var survey = ClientSurvey.of(members, reader.readClients(members));
    var pods = new ClientPods(api);
    var unknown = new LinkedHashSet<>(gaps);
    var znodes = new ArrayList<TreeReport.Znode>();
    for (var znode : selection.znodes()) {
      var owner = SessionOwner.find(znode.metadata().sessionText(), survey, pods);
      znodes.add(TreeReport.Znode.of(znode.path(), znode.metadata(), null, owner));
      if (owner.equals(SessionOwner.UNKNOWN)) {
        unknown.addAll(survey.unknown());
      }
    }
    unknown.addAll(pods.unknown());
    return new TreeReport(znodes, selection.isTruncated(), List.copyOf(unknown));
  }
}

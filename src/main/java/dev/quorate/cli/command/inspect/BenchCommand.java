package dev.quorate.cli.command.inspect;

import dev.quorate.cli.bench.BenchHealthGuard;
import dev.quorate.cli.bench.BenchOptions;
import dev.quorate.cli.bench.BenchRun;
import dev.quorate.cli.bench.BenchScreen;
import dev.quorate.cli.bench.DiskSpaceGate;
import dev.quorate.cli.bench.InterruptHandler;
import dev.quorate.cli.bench.Workload;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.RouteCache;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.LeaseOptions;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.command.backup.RestoreTarget;
import dev.quorate.cli.screen.MemberSize;
import dev.quorate.cli.screen.SizingReport;
import dev.quorate.model.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code bench} command. Measures the throughput and latency of an ensemble with a bounded
 * load, and runs only while the ensemble is healthy.
 */
@Command(
    name = "bench",
    description = {
      "Benchmark throughput and latency.",
      "Reads and writes temporary znodes below /quorate-bench, and deletes"
          + " them afterwards. Runs only while the ensemble is healthy."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk bench zk",
      "  kubectl zk bench zk --duration 2m --rate 500 --clients 16"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the benchmark finished, and its znodes were deleted",
      "1:the benchmark stopped early, measured no request, or left znodes behind",
      "2:the benchmark did not start: invalid usage, ensemble unhealthy or not"
          + " found, permission denied, or Kubernetes API unreachable"
    })
public final class BenchCommand extends ClusterCommand {
  private static final int ID_LENGTH = 8;

  @Mixin private BenchOptions load;

  @Mixin private LeaseOptions lease;

  @Mixin private OutputOption output;

  public BenchCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    var workload = load.toWorkload();
    try (var routes = new RouteCache(context.routes(), api())) {
      var facts = reader().readWithMembers(new ClusterFinder(api()).require(name));
      var members = new LiveMemberReader(context.routes(), api());
      var guard = new BenchHealthGuard(name, reader(), lease.watch(reader()), members, routes);
      requireSafeToRun(facts, workload, guard.findBlockers());
      var access = SessionAccess.of(api(), facts);
      try (var sessions = new RouteCache(context.routes(), api(), access.port())) {
        return measure(
            new BenchRun(facts, workload, sessions, access.login(), guard, newRunId()), workload);
      }
    }
  }

  private static String newRunId() {
    return UUID.randomUUID().toString().substring(0, ID_LENGTH);
  }

  private void requireSafeToRun(
      ClusterFacts facts, Workload workload, List<String> healthProblems) {
    if (!healthProblems.isEmpty()) {
      throw new CommandException(BenchScreen.formatBlockers(hints(), healthProblems));
    }
    List<String> workloadProblems = new ArrayList<>(DiskSpaceGate.findBlockers(facts, workload));
    var config = ClusterFacts.configOf(facts.resource());
    workload.checkFitsMaxBuffer(config).ifPresent(workloadProblems::add);
    workload.checkFitsHeap(config, estimateFreeHeap(facts)).ifPresent(workloadProblems::add);
    if (!workloadProblems.isEmpty()) {
      throw new CommandException(String.join("\n", workloadProblems));
    }
  }

  private long estimateFreeHeap(ClusterFacts facts) {
    int heap = new RestoreTarget(api(), facts.resource()).limits().heapMebibytes();
    var reports = new LiveMemberReader(context.routes(), api()).readReports(facts.requirePods());
    var used = SizingReport.of(facts, MemberSize.ofAll(reports), heap);
    return Math.max(0, heap * ByteSize.MEBIBYTE - used.heapBytes() - used.commitLogHeapBytes());
  }

  private int measure(BenchRun benchRun, Workload workload) {
    if (!output.isMachineReadable()) {
      print(BenchScreen.formatStartMessage(workload, benchRun.path()));
    }
    try (var interruptHandler = new InterruptHandler(benchRun::interrupt)) {
      var report = interruptHandler.runToCompletion(benchRun::run);
      output.print(context, () -> BenchScreen.of(report, colorMode()), () -> report);
      return report.isWhole() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
  }
}

package dev.quorate.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.HeadlessBrowser;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.SlowMachineSettings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the web console with a real browser and a real ensemble. Screenshots are saved in {@code
 * target/console}.
 */
@Tag("cli")
class ConsoleIT {
  private static final String ZK = "zk";
  private static final Pattern ADDRESS = Pattern.compile("Open (\\S+)");

  @TempDir Path folder;

  private URI startConsole(RunningCluster cluster) {
    var out = new StringWriter();
    Thread.startVirtualThread(() ->
        CliRunner.using(cluster.local().kubeconfig())
            .execute(new PrintWriter(out), new PrintWriter(out), "console"));
    cluster.await("an address", () -> ADDRESS.matcher(out.toString()).find());
    var printed = ADDRESS.matcher(out.toString());
    assertThat(printed.find()).isTrue();
    return URI.create(printed.group(1)).resolve(ZK);
  }

  @Test
  void consoleShowsHealthyEnsembleMissingMemberAndOutage() throws Exception {
    var screenshots = Files.createDirectories(Path.of("target/console"));
    var headlessBrowser = new HeadlessBrowser(folder);
    try (var cluster = RunningCluster.withoutOperator("console")) {
      cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
      cluster.user().apply(Manifests.ensemble(ZK, 3, SlowMachineSettings.SPEC));
      cluster.user().awaitReady(ZK);
      var liveMembers = cluster.liveMembers(ZK);
      var address = startConsole(cluster);
      try (var load = ClientLoad.start(liveMembers::addresses)) {
        cluster.await(
            "a line for each member",
            () -> countChartLines(headlessBrowser.renderPage(address, 1)) > 3);
        assertThat(load.acknowledged()).isPositive();
        headlessBrowser.takeScreenshot(address, screenshots.resolve("healthy.png"), 960);

        var memberFaultInjector = new MemberFaultInjector(cluster, ZK);
        var followers = liveMembers.followers();
        memberFaultInjector.suspendDns(followers.getFirst());
        memberFaultInjector.deletePod(followers.getFirst());
        // The browser stays on the page while the page's script updates it.
        cluster.await(
            "its name", () -> headlessBrowser.renderPage(address, 6).contains("MemberMissing"));
        headlessBrowser.takeScreenshot(address, screenshots.resolve("member-away.png"), 1250);

        memberFaultInjector.suspendDns(followers.getLast());
        memberFaultInjector.deletePod(followers.getLast());
        cluster.await(
            "an outage", () -> headlessBrowser.renderPage(address, 1).contains("no leader"));
        headlessBrowser.takeScreenshot(address, screenshots.resolve("no-quorum.png"), 1250);
        followers.forEach(memberFaultInjector::resumeDns);
      }
      cluster.user().awaitReady(ZK);
    }
  }

  private static long countChartLines(String page) {
    return Pattern.compile("<path class=\"member\\d\" d=\"M[^\"]*(L[^\"L]*){8}\"")
        .matcher(page)
        .results()
        .count();
  }
}

package dev.quorate.bench;

import dev.quorate.model.TlsStage;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** How long a running ensemble takes for each stage on its way to TLS and back, and who notices. */
final class TlsStagesBench implements Benchmark {
  private static final String ZK = "zk";
  private static final int MEMBERS = 3;

  @Override
  public void measure(Table table) throws Exception {
    var build = OperatorBuild.pack();
    try (var node = Node.start("tls-stages");
        var _ = build.start(node.environment(), "tls-stages-operator")) {
      node.apply(Manifest.ensemble(ZK, MEMBERS));
      node.awaitReady(ZK);
      try (var load = ClientLoad.on(() -> node.addresses(ZK))) {
        node.apply(Manifest.ensemble(ZK, MEMBERS, "tls: {clients: Accepted}"));
        passes(table, node, load, TlsStage.ACCEPTING, TlsStage.DIALLING, TlsStage.REQUIRED);
        node.awaitReady(ZK);
        node.apply(Manifest.ensemble(ZK, MEMBERS));
        passes(table, node, load, TlsStage.DIALLING, TlsStage.ACCEPTING, TlsStage.PLAIN);
        node.awaitReady(ZK);
        var account = load.settle();
        table.note(
            "%d acknowledged writes, of which %d were lost; %d sessions were lost."
                .formatted(
                    account.acknowledged(), account.lost().size(), account.sessionsLost().size()));
      }
    }
  }

  private static void passes(Table table, Node node, ClientLoad load, TlsStage... stages) {
    for (var stage : stages) {
      long epoch = node.epoch(ZK);
      var begin = Instant.now();
      Until.holdsAtLast(
          "all members at " + stage,
          () ->
              node.stages(ZK).equals(List.of(stage, stage, stage))
                  && node.readyPods(ZK) == MEMBERS
                  && node.servingFollowers(ZK) == MEMBERS - 1);
      var text = "to " + stage.text().toLowerCase(Locale.ROOT);
      table.add(text, Samples.millis(List.of(Duration.between(begin, Instant.now()))));
      table.add(text + ": longest write gap", Samples.millis(List.of(load.longestWriteGap(begin))));
      table.add(text + ": elections", Samples.of("", (double) (node.epoch(ZK) - epoch)));
    }
  }
}

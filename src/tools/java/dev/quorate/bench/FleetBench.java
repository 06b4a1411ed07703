package dev.quorate.bench;

import java.util.Map;

/**
 * An operator with many clusters, at rest and when all are to restart. The operator makes their
 * objects itself; pods are objects only, and behind each pod's address something says word for word
 * what real servers have said.
 */
final class FleetBench implements Benchmark {
  private static final int CLUSTERS = Integer.getInteger("quorate.bench.fleet", 1000);
  private static final Budget PROCESSOR = Budget.median(50, "%");

  @Override
  public void measure(Table table) throws Exception {
    // 60 % of the 512 MiB that so many need.
    var build = OperatorBuild.pack().with("-Xmx322m");
    try (var api = new BareApi();
        var fleet = new Fleet(api.client());
        var operator = build.start(api.environment(Map.of()), "fleet-operator")) {
      fleet.grow(CLUSTERS, api.audit()::clear);
      var quiet = new Quiet(api.audit());
      quiet.measure(table, "at rest", operator, CLUSTERS, PROCESSOR);
      table.note("%d clusters of three, %d of them Ready.".formatted(CLUSTERS, fleet.ready()));
      table.add(
          "resident memory", Budget.max(350, "MB"), Samples.of("MB", operator.residentMegabytes()));
      table.add("of that in no file", Samples.of("MB", operator.anonymousMegabytes()));
      fleet.restart(api.audit()::clear);
      quiet.measure(table, "waiting for their turn", operator, CLUSTERS, PROCESSOR);
    }
  }
}

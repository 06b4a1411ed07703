package dev.quorate.bench;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The entry point of {@code ./mvnw -Pbench}. Runs the benchmarks that are named in the arguments
 * and prints their results.
 */
public final class Benchmarks {
  static final Map<String, Supplier<Benchmark>> ALL =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("access", AccessBench::new),
              Map.entry("cli", CliBench::new),
              Map.entry("cloud-storage", CloudStorageBench::new),
              Map.entry("failover", OperatorFailoverBench::new),
              Map.entry("fleet", FleetBench::new),
              Map.entry("handover", LeaderHandoverBench::new),
              Map.entry("headline", () -> new HeadlineBench()::measureOnOneNode),
              Map.entry("node-loss", () -> new HeadlineBench()::measureNodeLoss),
              Map.entry("heap", HeapPerZnodeBench::new),
              Map.entry("member-tls", MemberTlsBench::new),
              Map.entry("rest", IdleOperatorBench::new),
              Map.entry("server-start", ServerStartBench::new),
              Map.entry("snapshot-sync", () -> SyncGuardBench::measureSetting),
              Map.entry("sync-guard", () -> SyncGuardBench::measureGuard),
              Map.entry("tenants", TenantBench::new),
              Map.entry("tls", TlsOverheadBench::new),
              Map.entry("tree-scan", TreeScanBench::new)));

  private Benchmarks() {}

  /** Runs benchmarks. The arguments are names separated by spaces or commas, or {@code all}. */
  public static void main(String[] args) throws Exception {
    PrintStream out = System.out;
    var names = Arrays.stream(String.join(",", args).split("[, ]+", -1)).toList();
    for (String name : names.contains("all") ? ALL.keySet() : names) {
      if (!ALL.containsKey(name)) {
        out.println("Unknown benchmark '%s'. Choose from: %s".formatted(name, ALL.keySet()));
        System.exit(2);
      }
      var resultTable = new ResultTable();
      try {
        ALL.get(name).get().measure(resultTable);
      } finally {
        // Also prints the results from before a failure, because they took a long time to measure.
        resultTable.print(name, out);
      }
    }
    // The local cluster's clients leave threads behind that would keep the JVM running for another
    // minute.
    System.exit(0);
  }
}

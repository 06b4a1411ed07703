package dev.quorate.bench;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.local.api.rest.RequestLog;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the cost of a pair of a ZookeeperUser and a ZookeeperZnode among 50 and among 500. It
 * creates the pairs, rotates the passwords of a third, and deletes another third. The ensemble has
 * one member, so that all of the operator's connections count against one limit.
 */
final class TenantBench implements Benchmark {

  private static final int FEW = 50;
  private static final int MANY = 500;
  private static final PerformanceTarget RATIO = PerformanceTarget.max(1.5, "");

  private BenchCluster cluster;
  private MeasuredProcess operator;
  private int maxThreads;

  /** The cost of one phase, divided by the number of pairs that it has changed. */
  private record Cost(int pairs, double millis, double cpuMillis, double reads, double writes) {

    double requests() {
      return reads + writes;
    }
  }

  @Override
  public void measure(ResultTable table) {
    var build = OperatorBuild.pack();
    try (var started = BenchCluster.start("tenants");
        var process = build.start(started.operatorEnvironment(), "tenants-operator")) {
      cluster = started;
      operator = process;
      measurePairs("warm-up", FEW, new ResultTable());
      var few = measurePairs("few", FEW, table);
      var many = measurePairs("many", MANY, table);
      var label = "all phases, %d / %d pairs: ".formatted(MANY, FEW);
      table.addRow(label + "time", RATIO, ratio(many, few, Cost::millis));
      table.addRow(label + "CPU", RATIO, ratio(many, few, Cost::cpuMillis));
      table.addRow(label + "API requests", RATIO, ratio(many, few, Cost::requests));
      table.addRow(
          "create: API reads",
          PerformanceTarget.max(25, ""),
          Samples.of("", many.get("create").reads()));
      table.addRow(
          "peak resident memory",
          PerformanceTarget.max(384, "MB"),
          Samples.of("MB", operator.peakMegabytes()));
    }
  }

  private static Samples ratio(
      Map<String, Cost> many, Map<String, Cost> few, ToDoubleFunction<Cost> figure) {
    return Samples.of("", (total(many, figure) / MANY) / (total(few, figure) / FEW));
  }

  private static double total(Map<String, Cost> phases, ToDoubleFunction<Cost> figure) {
    return phases.values().stream()
        .mapToDouble(cost -> cost.pairs() * figure.applyAsDouble(cost))
        .sum();
  }

  private Map<String, Cost> measurePairs(String name, int pairs, ResultTable table) {
    cluster.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: %s}
        spec:
          version: "%s"
          replicas: 1
          config: {maxClientCnxns: "10"}
          storage: {data: {size: 1Gi}}
        """
            .formatted(name, Manifests.VERSION));
    cluster.awaitReady(name);
    maxThreads = 0;
    var costs = new LinkedHashMap<String, Cost>();
    var notReady = new CopyOnWriteArraySet<String>();
    try (var users = cluster.resources(ZookeeperUser.class).inform();
        var znodes = cluster.resources(ZookeeperZnode.class).inform();
        var _ = cluster.watchReady(name, notReady::add)) {
      var names = IntStream.range(0, pairs).mapToObj(number -> name + "-" + number).toList();
      var rotated = names.subList(0, pairs / 3);
      var deleted = names.subList(pairs - pairs / 3, pairs);
      costs.put(
          "create",
          measure(
              names,
              pair -> create(name, pair),
              () ->
                  countReady(users, "and the connection details") == pairs
                      && countProtected(znodes) == pairs));
      costs.put(
          "rotate",
          measure(
              rotated,
              this::rotate,
              () -> countReady(users, "stay valid until") == rotated.size()));
      costs.put(
          "delete",
          measure(
              deleted,
              this::delete,
              () ->
                  users.getStore().list().size() == pairs - deleted.size() && areAclsClean(name)));
      table.addRow(
          pairs + " pairs: ensemble not Ready",
          PerformanceTarget.max(0, "times"),
          Samples.of("times", notReady.size()));
    }
    notReady.forEach(table::addNote);
    table.addRow(pairs + " pairs: most threads", Samples.of("", maxThreads));
    costs.forEach((phase, cost) -> {
      var label = "%d pairs, %s one: ".formatted(pairs, phase);
      table.addRow(label + "time", Samples.of("ms", cost.millis()));
      table.addRow(label + "CPU", Samples.of("ms", cost.cpuMillis()));
      table.addRow(label + "API reads", Samples.of("", cost.reads()));
      table.addRow(label + "API writes", Samples.of("", cost.writes()));
    });
    if (pairs != MANY) {
      cluster.delete(name);
      cluster.resources(ZookeeperZnode.class).delete();
      cluster.resources(ZookeeperUser.class).delete();
      BenchAwait.untilWithSlowPolling(
          "no users", () -> cluster.resources(ZookeeperUser.class).list().getItems().isEmpty());
    }
    return costs;
  }

  /**
   * Also counts the requests that follow the end of the work, until a second has passed without a
   * write.
   */
  private Cost measure(List<String> pairs, Consumer<String> change, BooleanSupplier isDone) {
    cluster.api().requestLog().clear();
    var cpuBefore = operator.cpuTime();
    long start = System.nanoTime();
    pairs.forEach(change);
    BenchAwait.untilWithSlowPolling(
        "all pairs",
        () -> {
          maxThreads = Math.max(maxThreads, operator.threads());
          return isDone.getAsBoolean();
        });
    double millis = (System.nanoTime() - start) / 1e6;
    BenchAwait.untilWithSlowPolling(
        "no more writes",
        () ->
            requests()
                .filter(RequestLog.Entry::isSuccessfulWrite)
                .noneMatch(entry -> entry.time().isAfter(Instant.now().minusSeconds(1))));
    double cpuMillis = operator.cpuTime().minus(cpuBefore).toMillis();
    double writes = requests().filter(entry -> entry.request().isWrite()).count();
    double reads = requests().count() - writes;
    int count = pairs.size();
    return new Cost(count, millis / count, cpuMillis / count, reads / count, writes / count);
  }

  private Stream<RequestLog.Entry> requests() {
    return cluster.api().requestLog().entries().stream()
        .filter(entry -> entry.userAgent().equals("quorate"))
        .filter(entry -> !entry.request().resource().equals("leases"));
  }

  private void create(String ensemble, String pair) {
    var manifest =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: %s
        metadata: {name: %s}
        spec: {clusterRef: {name: %s}, %s}
        """;
    cluster.apply(manifest.formatted("ZookeeperUser", pair, ensemble, "type: Password"));
    cluster.apply(manifest.formatted("ZookeeperZnode", pair, ensemble, "owner: " + pair));
  }

  private void rotate(String pair) {
    var patch = MergePatch.EMPTY.withAnnotation(Labels.ROTATE_AT, "1").toJson();
    cluster
        .resources(ZookeeperUser.class)
        .withName(pair)
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private void delete(String pair) {
    cluster.resources(ZookeeperUser.class).withName(pair).delete();
    cluster.resources(ZookeeperZnode.class).withName(pair).delete();
  }

  private static long countReady(SharedIndexInformer<ZookeeperUser> users, String message) {
    return users.getStore().list().stream()
        .flatMap(user -> Stream.ofNullable(user.getStatus()))
        .flatMap(status -> Conditions.find(status.conditions(), "Ready").stream())
        .filter(ready -> Conditions.isTrue(ready) && ready.message().contains(message))
        .count();
  }

  private static long countProtected(SharedIndexInformer<ZookeeperZnode> znodes) {
    return znodes.getStore().list().stream()
        .flatMap(znode -> Stream.ofNullable(znode.getStatus()))
        .flatMap(status -> Conditions.find(status.conditions(), "Protected").stream())
        .filter(Conditions::isTrue)
        .count();
  }

  private boolean areAclsClean(String ensemble) {
    var texts = SecretData.decodeAll(cluster.secretData(ensemble + "-revoked-users"));
    return new Revocations("", texts)
        .findDeparted(departure -> !departure.paths().isEmpty())
        .isEmpty();
  }
}

package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestNamespace;
import dev.quorate.scenario.UserShell;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.scenario.load.SequentialWriter;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.TestReporter;

/** A source ensemble that is migrated to Quorate, with clients running throughout. */
final class MigrationFixture implements AutoCloseable {
  private static final int ZNODES = 20_000;
  private static final int BATCH = 1000;

  /**
   * How often the clients of a single server list its Service, as the migration guide advises. With
   * one entry, a connection attempt that reaches the deleted pod takes the whole session timeout.
   */
  private static final int SERVICE_ENTRIES = 3;

  private final String label;
  private final String target;
  private final String installCommand;
  private final List<TestNamespace> namespaces = new ArrayList<>();
  private final List<SequentialWriter> sequencers = new ArrayList<>();
  private final TestReporter reporter;
  private final UserShell shell;
  private final MigrationSourceFixture source;
  private final EnsembleOnCluster zk;
  private final String namespace;
  private final ClientLoad load;
  private Instant measurementStart = Instant.now();
  private long epoch;

  /**
   * Installs the source, fills it with data, and starts the clients.
   *
   * @param target the name of the ZookeeperCluster
   * @param inOtherNamespace whether the source ensemble is in a different namespace
   */
  MigrationFixture(
      RealCluster cluster,
      SourceInstallation installation,
      String target,
      boolean inOtherNamespace,
      TestReporter reporter)
      throws Exception {
    this.reporter = reporter;
    this.target = target;
    label = installation.label();
    namespace = "e2e-%s-%d".formatted(label, System.nanoTime() % 100_000);
    String sourceNamespace = inOtherNamespace ? namespace + "-source" : namespace;
    for (String each : new TreeSet<>(List.of(namespace, sourceNamespace))) {
      namespaces.add(TestNamespace.recreate(cluster, each));
      // The source ensembles do not comply with the restricted Pod Security level.
      cluster.kubectl(
          "label", "--overwrite", "namespace", each, "pod-security.kubernetes.io/enforce=baseline");
    }
    var folder = Files.createDirectories(Path.of("target", "scenarios", "moving-in", namespace));
    shell =
        UserShell.create(
            folder,
            Files.copy(
                cluster.kubeconfig(),
                folder.resolve("kubeconfig"),
                StandardCopyOption.REPLACE_EXISTING));
    shell.runOrFail("kubectl config set-context --current --namespace=" + namespace);
    installCommand = installation.installer().command(shell.programs(), sourceNamespace);
    // The other policies would protect the test's namespace from its cleanup.
    shell.runOrFail(
        "sed -n '/^# After a migration/,$p' deploy/protection/zookeeper-protection.yaml | kubectl apply --server-side -f -");
    runScript(installCommand);
    var statefulSet =
        cluster
            .client()
            .apps()
            .statefulSets()
            .inNamespace(sourceNamespace)
            .withName(installation.name());
    cluster.await(
        "the source's StatefulSet",
        sourceNamespace,
        () -> statefulSet.get() != null && statefulSet.get().getSpec().getReplicas() > 0);
    source = new MigrationSourceFixture(cluster, shell, statefulSet.get(), installation.service());
    zk = new EnsembleOnCluster(cluster, namespace, target);
    source.awaitServing();
    fill();
    load = startLoad();
    if (label.equals("machines")) {
      var sourceAndTarget =
          Stream.concat(
              source.podAddresses().stream(),
              Stream.of("zk-client.%s.svc.cluster.local".formatted(namespace)));
      sequencers.add(new SequentialWriter(sourceAndTarget.toList()));
    } else if (source.replicas() == 1) {
      sequencers.add(
          new SequentialWriter(Collections.nCopies(SERVICE_ENTRIES, source.serviceAddress())));
    } else {
      sequencers.add(new SequentialWriter(List.of(source.serviceAddress())));
      sequencers.add(new SequentialWriter(source.podAddresses()));
    }
    sequencers.forEach(SequentialWriter::awaitNextWrite);
  }

  private ClientLoad startLoad() throws Exception {
    if (source.replicas() > 1) {
      return ClientLoad.start(this::addresses);
    }
    var nameAndPort = source.service().split(":", -1);
    var clusterIp =
        source.kubectl("get", "service", nameAndPort[0], "-o=jsonpath={.spec.clusterIP}").strip();
    return ClientLoad.startThroughService(
        this::addresses,
        Collections.nCopies(SERVICE_ENTRIES, clusterIp),
        Integer.parseInt(nameAndPort[1]));
  }

  @SuppressWarnings("try") // ZooKeeper.close() declares InterruptedException
  private void fill() throws Exception {
    try (var client = new ZooKeeper(source.addresses().firstEntry().getValue(), 30_000, _ -> {})) {
      client.create("/filled", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      var create =
          Op.create(
              "/filled/n", new byte[200], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      for (int batch = 0; batch < ZNODES / BATCH; batch++) {
        client.multi(Collections.nCopies(BATCH, create));
      }
    }
  }

  @SuppressWarnings("try") // ZooKeeper.close() declares InterruptedException
  private void assertStillFilled() throws Exception {
    try (var client = new ZooKeeper(String.join(",", addresses().values()), 30_000, _ -> {})) {
      assertThat(client.exists("/filled", false).getNumChildren()).isEqualTo(ZNODES);
    }
  }

  /** Returns the name of the ZookeeperCluster. */
  String target() {
    return target;
  }

  /** Returns the arguments that select the source and the ZookeeperCluster for a migration. */
  String sourceAndTarget() {
    return "%s -n %s --to %s/%s".formatted(source.name(), source.namespace(), namespace, target);
  }

  /** Returns the command that installed the source, and that upgrades it if it is repeated. */
  String installCommand() {
    return installCommand;
  }

  /** Runs an {@code adopt} subcommand, which must succeed. */
  String adopt(String arguments) throws IOException {
    return runScript("kubectl zk adopt " + arguments);
  }

  /** Runs a dry run, then the command until a short timeout interrupts it, and then all of it. */
  String adoptWithInterruption(String arguments) throws IOException {
    String objects =
        "kubectl get statefulset,zkc -A --field-selector metadata.namespace=%s -o jsonpath='{.items[*].metadata.generation}'"
            .formatted(source.namespace());
    String before = runScript(objects);
    assertThat(adopt(arguments + " --dry-run")).contains("Nothing was changed");
    assertThat(runScript(objects)).as("generations after a dry run").isEqualTo(before);
    var interrupted = tryScript("kubectl zk adopt " + arguments + " --timeout 8s");
    assertThat(interrupted.exitCode()).as(interrupted.text()).isLessThan(2);
    return interrupted.exitCode() == 0 ? interrupted.text() : adopt(arguments);
  }

  MigrationSourceFixture source() {
    return source;
  }

  EnsembleOnCluster zk() {
    return zk;
  }

  /** Returns the addresses of both the source servers and the new members. */
  private SortedMap<String, String> addresses() {
    var all = source.addresses();
    all.putAll(zk.addresses());
    return all;
  }

  /**
   * Runs shell commands in this test's folder as a user would. They must succeed within ten
   * minutes.
   */
  String runScript(String commands) throws IOException {
    var output = tryScript(commands);
    assertThat(output.exitCode()).as("%s: %s", commands, output.text()).isZero();
    return output.text();
  }

  /** Like {@link #runScript}, but the commands may fail. The file transcript.txt has all output. */
  UserShell.Output tryScript(String commands) throws IOException {
    var script = Files.writeString(shell.programs().resolve("typed.sh"), commands);
    var output = shell.run("cd %s && timeout 600 bash -e %s".formatted(shell.programs(), script));
    Files.writeString(
        shell.programs().resolve("transcript.txt"),
        "$ %s%n%s%n".formatted(commands, output.text()),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    return output;
  }

  /** Returns the output of {@code kubectl zk adopt check} as a single line. */
  String runAdoptCheck(String options) throws IOException {
    return tryScript("kubectl zk adopt check " + options).text().replaceAll("\\s+", " ");
  }

  /** Starts measuring time and elections. */
  void startMeasurement() {
    measurementStart = Instant.now();
    epoch = epoch();
  }

  private long epoch() {
    return Eventually.awaitPresent(
        "an epoch",
        () ->
            addresses().values().stream()
                .map(MemberModes::epoch)
                .filter(e -> e >= 0)
                .max(Comparator.naturalOrder()));
  }

  /**
   * Reports the measurements since {@link #startMeasurement} and returns the number of elections.
   */
  long finishMeasurement(String description) {
    int acknowledged = load.acknowledged();
    Eventually.holds("writes succeed again", () -> load.acknowledged() > acknowledged);
    long elections = epoch() - epoch;
    reporter.publishEntry(
        "%s, %s".formatted(label, description),
        "%s (%d ms through the Service), %d elections, load %.1f"
            .formatted(
                load.formatTimings(measurementStart),
                sequencers.getFirst().longestPause(measurementStart).toMillis(),
                elections,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
    return elections;
  }

  /**
   * Asserts that no acknowledged write and no session was lost, and that no sequence number was
   * issued twice.
   */
  void assertGuaranteesKept() throws Exception {
    List<String> numbers = new ArrayList<>();
    for (var sequentialWriter : sequencers) {
      var createdPaths = sequentialWriter.stopAndGetPaths();
      assertThat(createdPaths).isSorted();
      numbers.addAll(createdPaths);
    }
    assertThat(numbers).doesNotHaveDuplicates();
    reporter.publishEntry("sequence numbers", Integer.toString(numbers.size()));
    load.assertGuaranteesKept(reporter);
    assertStillFilled();
  }

  /** A weaker check for tests with an outage so long that sessions may have expired. */
  void assertNoWriteIsLost() throws Exception {
    assertThat(load.stopAndVerify().lostWrites()).isEmpty();
  }

  /** Stops all clients, for an offline migration. */
  void stopClients() throws Exception {
    sequencers.forEach(SequentialWriter::close);
    assertNoWriteIsLost();
    load.close();
  }

  /** Asserts that every running server has all data that the stopped clients wrote. */
  void assertAllDataHasArrived() throws Exception {
    assertThat(load.acknowledged()).isPositive();
    assertThat(load.findLostWrites()).isEmpty();
    assertStillFilled();
  }

  @Override
  public void close() throws IOException {
    sequencers.forEach(SequentialWriter::close);
    load.close();
    // The finalizer of a Pravega resource would block the deletion of the namespace.
    shell.run(
        "kubectl patch zookeeperclusters.zookeeper.pravega.io %s -n %s --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"
            .formatted(source.name(), source.namespace()));
    namespaces.forEach(TestNamespace::close);
  }
}

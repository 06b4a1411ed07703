package dev.quorate.local;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The program of {@code ./mvnw -Plocal}: a cluster, the operator, and the example of a
 * ZookeeperCluster; serves until it is interrupted.
 */
public final class LocalClusterMain {
  private static final Path EXAMPLE = Path.of("deploy", "examples", "quickstart", "cluster.yaml");
  private static final String WORK = "target/local";
  private static final String NAME = "zk";

  /** So that voters can run on different ones, as they should. */
  private static final int NODES = 3;

  private LocalClusterMain() {}

  /** The one argument, if there is one, is the folder to work in. */
  public static void main(String[] args) throws IOException, InterruptedException {
    PrintStream out = System.out;
    out.println("Starting a Kubernetes API with three nodes, and the operator beside it.");
    var options = LocalClusterOptions.in(Path.of(args.length == 0 ? WORK : args[0]));
    var cluster = LocalCluster.start(options.withKubelet(options.kubelet().withNodes(NODES)));
    var ending = new AtomicBoolean();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              ending.set(true);
              cluster.close();
            }));
    endWithParent();
    prepareCommandLine();
    var operator = cluster.startOperator();
    startAgain(operator, cluster, ending, out);
    out.printf("  the API is at %s%n", cluster.api().url());
    out.printf("  the operator writes its log to %s%n", relative(operator.log()));
    var progress = Progress.of(cluster.client(), NAME, out);
    cluster.apply(EXAMPLE);
    out.printf("  applied %s%n", EXAMPLE);
    progress.awaitReady();
    out.printf(
        """

        In another terminal:

          export KUBECONFIG=%s
          export PATH="$PWD/target/quorate-cli/bin:$PATH"
          kubectl get zkc,pods
          kubectl zk status %s
          kubectl delete pod %s-0

        Ctrl-C ends everything.

        """,
        relative(cluster.kubeconfig()), NAME, NAME);
    new CountDownLatch(1).await();
  }

  /** Whenever it ends, as a Deployment would; otherwise status would stay as it is for ever. */
  private static void startAgain(
      LocalOperator operator, LocalCluster cluster, AtomicBoolean ending, PrintStream out) {
    var _ =
        operator
            .process()
            .onExit()
            .thenRunAsync(
                () -> {
                  if (!ending.get()) {
                    out.printf(
                        "The operator has ended, and is started again; %s says why.%n",
                        relative(operator.log()));
                    startAgain(cluster.startOperator(), cluster, ending, out);
                  }
                },
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  /** It runs on the JDK that Maven has found, which need not be on the path. */
  private static void prepareCommandLine() throws IOException {
    var folder = System.getProperty("quorate.local.cli");
    if (folder != null) {
      var runtime = Path.of(folder, "runtime");
      Files.deleteIfExists(runtime);
      Files.createSymbolicLink(runtime, Path.of(System.getProperty("java.home")));
    }
  }

  /** Maven may be killed without a chance to end what it started. */
  private static void endWithParent() {
    if (Boolean.getBoolean("quorate.local.endWithParent")) {
      ProcessHandle.current()
          .parent()
          .ifPresent(parent -> {
            var _ = parent.onExit().thenRun(() -> System.exit(1));
          });
    }
  }

  private static Path relative(Path file) {
    try {
      var here = Path.of("").toRealPath();
      var real = file.getParent().toRealPath().resolve(file.getFileName());
      return real.startsWith(here) ? here.relativize(real) : file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.load.ClientLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Base class for end-to-end tests on a real Kubernetes node. The test methods run in the given
 * order and share one {@link TestEnvironment}, which is cleaned up afterwards.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class NodeTestBase {
  @AutoClose protected TestEnvironment env;
  protected RealCluster cluster;
  protected EnsembleOnCluster zk;

  /** Null unless the client load was started. */
  protected ClientLoad load;

  private String namespace;

  protected final void setUpInNamespace(String testNamespace) {
    namespace = testNamespace;
    env = TestEnvironment.inNamespace(testNamespace);
    cluster = env.cluster();
    zk = env.zk();
  }

  /** Starts an ensemble of three members and the client load. */
  protected final void startEnsembleUnderLoad(String testNamespace) throws Exception {
    setUpInNamespace(testNamespace);
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
    load = ClientLoad.start(zk::addresses);
  }

  @AfterAll
  final void stopLoad() {
    if (load != null) {
      load.close();
    }
  }

  protected final String namespace() {
    return namespace;
  }

  protected final void await(String description, Callable<Boolean> condition) {
    cluster.await(description, namespace, condition);
  }

  protected final void await(ThrowingRunnable assertions) {
    cluster.await(namespace, assertions);
  }

  /** Runs kubectl in the test's namespace. Fails if the exit code is not 0. */
  protected final String kubectl(String... arguments) {
    return cluster.kubectlIn(namespace, arguments);
  }

  /** Runs kubectl zk in the test's namespace. Fails if the exit code is not 0. */
  protected final String kubectlZk(String... arguments) {
    var output =
        CliRunner.using(cluster.kubeconfig())
            .run(
                Stream.concat(
                        Stream.of(arguments[0], "-n", namespace), Stream.of(arguments).skip(1))
                    .toArray(String[]::new));
    assertThat(output.exitCode()).as("%s", output).isZero();
    return output.out();
  }

  public static String formatElapsed(Instant start) {
    return Duration.between(start, Instant.now()).toMillis() + " ms";
  }
}

package dev.quorate.scenario.campaign;

import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.core.ThrowingRunnable;

/**
 * A Kubernetes cluster with an operator, in which a {@link Campaign} runs the ensemble {@code zk}.
 * The client and the kubeconfig select its namespace.
 */
public interface CampaignPlatform extends AutoCloseable {
  /** Short intervals, because the campaign waits for reconciliations. */
  Map<String, String> OPERATOR_SETTINGS =
      Map.of("QUORATE_RESYNC", "2s", "QUORATE_DIAGNOSIS_INTERVAL", "3s");

  KubernetesClient client();

  Path kubeconfig();

  /** Adapts a manifest for the namespace {@code default} to this platform. */
  default String adapt(String manifest) {
    return manifest;
  }

  /** Copies the logs and objects into the {@link #folder}, unless they are there already. */
  default void saveEvidence() throws IOException {}

  /** Returns the folder for the evidence of a failure. */
  Path folder();

  /** Returns the status and the latest log lines. */
  String diagnostics();

  void awaitReconciles(int count);

  void awaitReconcilesWithoutWrites(int count);

  long evictionsSince(Instant time);

  /** Returns the settings that a member's server uses, without paths and other accidents. */
  Map<String, String> serverSettings(String pod, String address);

  /** Whether the campaign checks the alerts, for which it must build Prometheus. */
  default boolean checksAlerts() {
    return true;
  }

  /** Returns the {@code host:port} of each operator replica's metrics, by pod name. */
  Map<String, String> operatorAddresses();

  void restartOperator();

  /** Kills the servers. Their pods remain. */
  void kill(List<String> pods);

  /** Stops the member's server until the result is closed. */
  AutoCloseable freeze(String pod) throws Exception;

  /** Replaces the pods. All replacements find empty volumes. */
  void loseData(List<String> pods, boolean isPersistent);

  /** Makes the member's snapshots and logs unreadable. Its server keeps running. */
  void damageFiles(String pod) throws IOException;

  /** Starts a node fault. Closing the result puts the node back into service. */
  AutoCloseable failNode(CampaignStep fault, String node);

  /** Whether {@code kubectl zk recover} can restart containers. If not, the campaign does that. */
  boolean canKillFromInsidePod();

  /** Performs a step that each platform implements in its own way, or not at all. */
  void inject(CampaignStep step) throws Exception;

  default void await(ThrowingRunnable assertions) {
    Eventually.passes(assertions, this::diagnostics);
  }

  default void await(String description, Callable<Boolean> condition) {
    Eventually.holds(description, condition, this::diagnostics);
  }

  @Override
  void close();
}

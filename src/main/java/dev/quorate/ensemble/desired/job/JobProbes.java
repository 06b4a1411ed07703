package dev.quorate.ensemble.desired.job;

import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/**
 * Sets the probes of job containers. Common admission policies require a readiness and a liveness
 * probe, but no probe may kill a job: a slow one still makes progress, and a log pod may have the
 * only copy of the last writes. The kubelet records a warning event for every failed attempt, so no
 * attempt may fail during a normal start.
 */
public final class JobProbes {
  /** As long as the job itself waits for the leader's data. */
  private static final int ARCHIVER_START_SECONDS = 30 * 60;

  private static final String AWAIT_ARCHIVING =
      """
      is_ready() { printf 'GET /readyz HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [[ $status == 200 ]]; }
      until is_ready 2>/dev/null 3<>"/dev/tcp/$%s/%d"; do sleep 1; done
      """
          .formatted(BackupEnvVar.ADDRESS.variableName(), ResourceKeys.LOG_ARCHIVER_PORT);

  private JobProbes() {}

  /**
   * Adds the probes that the container lacks. They start late and rarely, because an attempt fails
   * if the job exits at that moment. Most jobs have ended before the first attempt.
   */
  static Container withDefaults(Container container) {
    var probed = container.edit().withLivenessProbe(alwaysPassing(120));
    return probed.hasReadinessProbe()
        ? probed.build()
        : probed.withReadinessProbe(alwaysPassing(60)).build();
  }

  /**
   * Makes a log pod ready while all transactions are archived, with a tolerance of about one
   * minute. The startup probe waits for that state, because the readiness probe would fail until
   * then.
   */
  public static Container forLogArchiver(Container container) {
    return container
        .edit()
        .withStartupProbe(
            neverKilling("/bin/bash", "-c", AWAIT_ARCHIVING)
                .withPeriodSeconds(1)
                .withTimeoutSeconds(ARCHIVER_START_SECONDS)
                .build())
        .withNewReadinessProbe()
        .withNewHttpGet()
        .withPath("/readyz")
        .withPort(new IntOrString(ResourceKeys.LOG_ARCHIVER_PORT))
        .endHttpGet()
        .withPeriodSeconds(10)
        .withTimeoutSeconds(5)
        .withFailureThreshold(6)
        .endReadinessProbe()
        .build();
  }

  private static Probe alwaysPassing(int delaySeconds) {
    return neverKilling("/bin/bash", "-c", "true")
        .withInitialDelaySeconds(delaySeconds)
        .withPeriodSeconds(300)
        .withTimeoutSeconds(30)
        .build();
  }

  private static ProbeBuilder neverKilling(String... command) {
    return new ProbeBuilder()
        .withNewExec()
        .withCommand(command)
        .endExec()
        .withFailureThreshold(Integer.MAX_VALUE);
  }
}

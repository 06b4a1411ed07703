package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import java.time.Duration;

/**
 * Sets the startup, liveness and readiness probes of the ZooKeeper container. They are exec probes,
 * because the client port opens long before the data is loaded. Starting a probe process is the
 * expensive part, so they start rarely, and the readiness probe keeps running until its result
 * changes (decision 34).
 *
 * <p>The probes are not part of the revision (the hash whose change restarts members): members get
 * them with their next pod.
 */
public final class KubeletProbes {
  /** How long probe-loop.sh waits for the server in one attempt of the startup probe. */
  private static final Duration STARTUP_ATTEMPT = Duration.ofSeconds(20);

  private static final Duration MIN_STARTUP_TIME = Duration.ofMinutes(10);

  private KubeletProbes() {}

  /** Returns how long a server may load its data: ten minutes, or {@code initLimit} if longer. */
  public static Duration startupTime(Ensemble ensemble) {
    var initLimit = ZooCfg.initLimit(ensemble);
    return initLimit.compareTo(MIN_STARTUP_TIME) > 0 ? initLimit : MIN_STARTUP_TIME;
  }

  static PodTemplateSpec applyTo(PodTemplateSpec template, Ensemble ensemble) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .withStartupProbe(startup(startupTime(ensemble)))
        .withLivenessProbe(liveness())
        .withReadinessProbe(readiness())
        .endContainer()
        .endSpec()
        .build();
  }

  private static Probe startup(Duration time) {
    int attempts =
        Math.clamp(
            Math.ceilDiv(time.toSeconds(), STARTUP_ATTEMPT.toSeconds()), 1, Integer.MAX_VALUE);
    return probe("started", 30).withPeriodSeconds(1).withFailureThreshold(attempts).build();
  }

  /**
   * Fails after one minute without a response, in two attempts. It never checks the quorum, because
   * a restart cannot restore it.
   */
  private static Probe liveness() {
    return probe("alive", 30).withPeriodSeconds(30).withFailureThreshold(2).build();
  }

  /**
   * Succeeds while the member serves clients. Rolling restarts and client traffic wait for it, so
   * it reports changes quickly.
   */
  private static Probe readiness() {
    return probe("ready", 50).withPeriodSeconds(2).withFailureThreshold(1).build();
  }

  private static ProbeBuilder probe(String check, int timeoutSeconds) {
    return new ProbeBuilder()
        .withNewExec()
        .withCommand("/bin/bash", MemberMount.CONFIG.path() + "/" + MemberScripts.PROBE_LOOP, check)
        .endExec()
        .withTimeoutSeconds(timeoutSeconds);
  }
}

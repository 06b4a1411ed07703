package dev.quorate.ensemble.desired.pod;

import dev.quorate.model.MemberMount;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/**
 * The container probes of the operator's first release, kept as an input of the revision (the hash
 * whose change restarts members). They must not change, or an operator upgrade would restart every
 * member. In actual pods, {@link KubeletProbes} replaces them.
 */
final class RevisionHashProbes {
  private RevisionHashProbes() {}

  static Probe startup() {
    return probe("alive", 1, 600);
  }

  static Probe liveness() {
    return probe("alive", 10, 6);
  }

  static Probe readiness() {
    return probe("ready", 2, 3);
  }

  private static Probe probe(String check, int periodSeconds, int failureThreshold) {
    return new ProbeBuilder()
        .withNewExec()
        .withCommand("/bin/bash", MemberMount.CONFIG.path() + "/probe.sh", check)
        .endExec()
        .withTimeoutSeconds(5)
        .withPeriodSeconds(periodSeconds)
        .withFailureThreshold(failureThreshold)
        .build();
  }
}

package dev.quorate.ensemble.desired.config;

import dev.quorate.ensemble.desired.object.PropertiesText;
import dev.quorate.model.JarResources;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.LoggingSettings;
import dev.quorate.model.spec.RecordLimit;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The scripts, probes and settings of the operator's first release. The revision (the hash whose
 * change restarts members) is computed from them instead of the current ones, so that an operator
 * upgrade restarts no member. What these methods return for an existing spec must therefore never
 * change.
 */
public final class FrozenRevisionInputs {
  private static final String SCRIPT_DIRECTORY = "/dev/quorate/desired/counted/";
  private static final Set<String> SCRIPTS = Set.of("start.sh", "probe.sh");

  /** Defaults of {@code zoo.cfg} that were added after the first release. */
  private static final Set<String> LATER_DEFAULTS =
      Set.of(
          "fastleader.minNotificationInterval",
          "leaderConnectDelayDuringRetryMs",
          "leader.maxTimeToWaitForEpoch");

  private FrozenRevisionInputs() {}

  /** Loads the scripts from the operator's jar, by file name. */
  static SortedMap<String, String> scripts() {
    var scripts = new TreeMap<String, String>();
    for (var name : SCRIPTS) {
      scripts.put(
          name, JarResources.text(FrozenRevisionInputs.class, SCRIPT_DIRECTORY + name + ".txt"));
    }
    return scripts;
  }

  /**
   * Renders {@code zoo.cfg} without later defaults, the RSA cipher suites, and hostname
   * verification for versions that do not verify host names.
   */
  static String zooCfg(Ensemble ensemble, Security security) {
    var keys = ZooCfg.effectiveSettings(ensemble, security);
    keys.keySet()
        .removeIf(key -> LATER_DEFAULTS.contains(key) && !ensemble.config().containsKey(key));
    // Running members may lack this key even if spec.config has it.
    keys.remove(RecordLimit.EXTRA_KEY);
    keys.computeIfPresent(TlsConfig.CLIENT_CIPHER_SUITES_KEY, (_, _) -> TlsConfig.CIPHER_SUITES);
    if (!TlsConfig.verifiesHostnames(ensemble.version())) {
      keys.remove(TlsConfig.CLIENT_HOSTNAME_VERIFICATION_KEY);
      keys.remove(TlsConfig.HOSTNAME_VERIFICATION_KEY);
    }
    return PropertiesText.render(keys);
  }

  /** Renders {@code logback.xml} without the audit logger and the appender for snapshot errors. */
  static String logbackXml(LoggingSettings logging) {
    return LogbackXml.document(logging, LogbackXml.loggers(LogbackXml.levels(logging)));
  }

  public static Probe startupProbe() {
    return probe("alive", 1, 600);
  }

  public static Probe livenessProbe() {
    return probe("alive", 10, 6);
  }

  public static Probe readinessProbe() {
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

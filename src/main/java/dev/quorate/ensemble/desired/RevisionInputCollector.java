package dev.quorate.ensemble.desired;

import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.desired.object.CanonicalJson;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.RevisionInputs;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.RecordLimit;
import dev.quorate.model.spec.TlsSettings;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the settings that enter a revision. It reads their effective values, so an edit that waits
 * for a later stage is attributed to the restart that applies it.
 */
final class RevisionInputCollector {
  private final SortedMap<String, String> values = new TreeMap<>();
  private final Ensemble ensemble;
  private final Topology topology;

  private RevisionInputCollector(Ensemble ensemble, Topology topology) {
    this.ensemble = ensemble;
    this.topology = topology;
  }

  /** Returns the inputs for the role whose pod settings the ensemble has. */
  static RevisionInputs collect(Ensemble ensemble, Topology topology) {
    var collector = new RevisionInputCollector(ensemble, topology);
    collector.addServer();
    collector.addConfig();
    collector.addPod();
    collector.addTls();
    collector.addSasl();
    collector.addAdoption();
    ensemble.requests().restartAt().ifPresent(collector::addRestartRequest);
    return new RevisionInputs(collector.values);
  }

  private void addServer() {
    add(RevisionInputs.VERSION, ensemble.version().toString());
    add(RevisionInputs.IMAGE, ensemble.image());
    add(RevisionInputs.HEAP, ensemble.jvm().heapMebibytes());
    add("spec.jvm.options", ensemble.jvm().options());
    addFields("spec.logging.", ensemble.logging());
  }

  private void addConfig() {
    var config = ZooCfg.userSettingsWithDefaults(ensemble);
    config
        .keySet()
        .removeIf(key ->
            !ensemble.config().containsKey(key) && !ZooCfg.SMALL_VOLUME_DEFAULTS.containsKey(key));
    config.entrySet().removeAll(ZooCfg.managedSettings().entrySet());
    config.remove(RecordLimit.EXTRA_KEY);
    if (AdminServerAddress.findOverride(ensemble, topology).isEmpty()) {
      config.remove(AdminServerAddress.CONFIG_KEY);
    }
    addFields(RevisionInputs.CONFIG_PREFIX, config);
  }

  private void addPod() {
    var pod = ensemble.pod();
    addFields(RevisionInputs.POD_PREFIX, pod.spec());
    addFields("spec.commonMetadata.", ensemble.commonMetadata());
    add(
        RevisionInputs.OPERATOR_DEFAULTS,
        List.of(
            pod.resources(), pod.securityContext().isPresent(), ensemble.names().membersDomain()));
  }

  private void addTls() {
    add("spec.tls.trustedCAs", ensemble.auth().clientCaSecrets());
    if (!topology.tls().usesTls()) {
      return;
    }
    add(RevisionInputs.TLS_STAGE, topology.tls().text());
    if (topology.clientTls() != ClientTls.OPEN) {
      add(RevisionInputs.CLIENT_TLS, topology.clientTls().text());
    }
    addIf("spec.tls.clients", TlsConfig.rejectsPlaintext(ensemble, topology.security()));
    addIf(
        RevisionInputs.SERVER_CERTIFICATE,
        topology.security().has(Security.Flag.SERVER_CERTIFICATE));
    ensemble
        .tls()
        .map(TlsSettings::metrics)
        .filter(metrics -> metrics != TlsMetrics.PLAINTEXT)
        .ifPresent(metrics -> add("spec.tls.metrics", metrics));
  }

  private void addSasl() {
    add(RevisionInputs.SASL_STAGE, topology.auth().sasl());
    ensemble
        .auth()
        .kerberos()
        .ifPresent(kerberos -> {
          add("spec.sasl.kerberos.principal", kerberos.principal().toString());
          add("spec.sasl.kerberos.names", kerberos.names());
          add("spec.sasl.kerberos.rules", kerberos.rulesText());
        });
  }

  private void addAdoption() {
    var layout = DataLayout.of(ensemble);
    var stage = topology.auth();
    addIf("spec.adopt", layout.adopted());
    add("spec.adopt.subPath", layout.subPath());
    add(
        "spec.adopt.members",
        List.of(stage.certificate(), stage.login(), ensemble.auth().previousServers().isPresent()));
    ensemble.auth().previousTlsPort().ifPresent(port -> add("spec.adopt.tlsClientPort", port));
  }

  private void addRestartRequest(String request) {
    values.put(
        RevisionInputs.RESTART_AT,
        Timestamps.parse(request).isPresent() ? request : Fingerprint.of(request));
  }

  private void addFields(String prefix, Object section) {
    CanonicalJson.toTree(section).forEachEntry((name, value) -> add(prefix + name, value));
  }

  private void addIf(String name, boolean applies) {
    if (applies) {
      add(name, true);
    }
  }

  /** An empty list or object equals an absent one. */
  private void add(String name, Object value) {
    var tree = CanonicalJson.toTree(value);
    if (tree.isValueNode() || !tree.isEmpty()) {
      values.put(name, Fingerprint.of(tree));
    }
  }
}

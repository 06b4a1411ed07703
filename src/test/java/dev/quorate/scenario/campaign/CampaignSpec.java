package dev.quorate.scenario.campaign;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The spec of the ensemble that a campaign edits: its size and the features that are enabled. */
record CampaignSpec(int voters, Set<Feature> features) {
  /** A part of the spec that is either present or absent. */
  enum Feature {
    OBSERVER("observers: {replicas: 1}"),
    EPHEMERAL(""),
    TLS("tls: {clients: Accepted}"),
    SASL("sasl: {clients: Accepted}"),
    SETTING("config: {maxClientCnxns: \"70\"}");

    private final String specLine;

    Feature(String specLine) {
      this.specLine = specLine;
    }
  }

  CampaignSpec {
    features = Set.copyOf(features);
  }

  /** Parses the result of {@link #toString}, such as {@code 3+tls+sasl}. */
  static CampaignSpec parse(String text) {
    var parts = List.of(text.toUpperCase(Locale.ROOT).split("\\+", -1));
    return new CampaignSpec(
        Integer.parseInt(parts.getFirst()),
        parts.stream().skip(1).map(Feature::valueOf).collect(Collectors.toSet()));
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  boolean isPersistent() {
    return !has(Feature.EPHEMERAL);
  }

  /** Whether the data survives the loss of one member's volume. */
  boolean isRedundant() {
    return voters > 1;
  }

  /** The operator does not restart the only copy of ephemeral data. */
  boolean canRestart() {
    return isPersistent() || isRedundant();
  }

  int members() {
    return voters + (has(Feature.OBSERVER) ? 1 : 0);
  }

  CampaignSpec withVoters(int count) {
    return new CampaignSpec(count, features);
  }

  CampaignSpec toggle(Feature feature) {
    var changed = EnumSet.of(feature);
    changed.addAll(features);
    if (has(feature)) {
      changed.remove(feature);
    }
    return new CampaignSpec(voters, changed);
  }

  String manifest(String... extraSpecLines) {
    var lines = new ArrayList<>(List.of(extraSpecLines));
    features.stream().sorted().forEach(feature -> lines.add(feature.specLine));
    var manifest = Manifests.ensemble(EnsembleTestBase.ZK, voters, String.join("\n  ", lines));
    return isPersistent()
        ? manifest
        : manifest.replace("data: {size: 1Gi}", "{type: Ephemeral, acknowledgeDataLoss: true}");
  }

  /** Returns a manifest that the API server accepts and the operator rejects. */
  String invalidManifest() {
    return (has(Feature.SETTING) ? toggle(Feature.SETTING) : this)
        .manifest("config: {dataDir: /elsewhere}");
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(voters), features.stream().sorted())
        .map(part -> part.toString().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining("+"));
  }
}

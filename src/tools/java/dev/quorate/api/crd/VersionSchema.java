package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.ensemble.validation.context.VersionTable.ReleaseSeries;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Adds CEL rules for {@code spec.version} to the ZookeeperCluster CRD. They are derived from the
 * same table of versions that the operator's validation uses.
 */
final class VersionSchema {
  private static final String VALIDATIONS = "x-kubernetes-validations";
  private static final String IS_RELEASE = "self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')";

  private final VersionTable versions;

  VersionSchema(VersionTable versions) {
    this.versions = versions;
  }

  void apply(ObjectNode spec) {
    ObjectNode version = (ObjectNode) spec.at("/properties/version");
    addVersionRules(version.withArray(VALIDATIONS));
  }

  private void addVersionRules(ArrayNode rules) {
    String newest = versions.fallback().toString();
    addRule(
        rules,
        IS_RELEASE,
        "version: not a valid ZooKeeper version; use a full version such as " + newest);
    versions
        .blocked()
        .forEach((version, reason) ->
            addRule(
                rules,
                "self != '" + version + "'",
                "version: " + version + " " + reason + "; use " + newest));
    List<String> lines = versions.lines().stream().map(ReleaseSeries::line).toList();
    addRule(
        rules,
        lines.stream()
            .map(line -> " || self.startsWith('" + line + ".')")
            .collect(Collectors.joining("", "!" + IS_RELEASE, "")),
        "version: this operator supports only ZooKeeper "
            + versions.seriesNames()
            + "; use "
            + newest
            + ", or an operator release that supports this version");
    addRule(
        rules,
        "!(self in " + toCelList(versionsBelowMinimum()) + ")",
        "version: patch releases before "
            + versions.lines().stream()
                .map(ReleaseSeries::minimum)
                .filter(minimum -> minimum.patch() > 0)
                .map(ZooKeeperVersion::toString)
                .collect(Collectors.joining(" and "))
            + " can lose transactions; use "
            + newest);
  }

  private List<String> versionsBelowMinimum() {
    return versions.lines().stream()
        .flatMap(releaseSeries ->
            IntStream.range(0, releaseSeries.minimum().patch())
                .mapToObj(patch ->
                    new ZooKeeperVersion(
                        releaseSeries.minimum().major(), releaseSeries.minimum().minor(), patch)))
        .map(ZooKeeperVersion::toString)
        .toList();
  }

  private static void addRule(ArrayNode rules, String rule, String message) {
    rules.addObject().put("rule", rule).put("message", message);
  }

  private static String toCelList(Collection<String> values) {
    return values.stream()
        .map(value -> "'" + value + "'")
        .collect(Collectors.joining(", ", "[", "]"));
  }
}

package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.validation.subject.ConfigKeys;
import dev.quorate.validation.subject.Tables;
import dev.quorate.validation.subject.VersionTable;
import dev.quorate.validation.subject.VersionTable.Line;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** CEL rules that follow from the tables which the operator's own rules look things up in. */
final class TableRules {
  private static final String RULES = "x-kubernetes-validations";
  private static final String IS_RELEASE = "self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')";

  private final VersionTable versions;
  private final ConfigKeys keys;

  TableRules(Tables tables) {
    versions = tables.versions();
    keys = tables.configKeys();
  }

  void apply(ObjectNode spec) {
    ObjectNode version = (ObjectNode) spec.at("/properties/version");
    version(version.withArray(RULES));
    new ConfigSchema(keys).apply((ObjectNode) spec.at("/properties/config"));
  }

  private void version(ArrayNode rules) {
    String newest = versions.fallback().toString();
    rule(rules, IS_RELEASE, "version: not a release number; write for example " + newest);
    versions
        .blocked()
        .forEach((version, why) ->
            rule(
                rules,
                "self != '" + version + "'",
                "version: " + version + " " + why + "; write " + newest));
    List<String> lines = versions.lines().stream().map(Line::line).toList();
    rule(
        rules,
        lines.stream()
            .map(line -> " || self.startsWith('" + line + ".')")
            .collect(Collectors.joining("", "!" + IS_RELEASE, "")),
        "version: the operator knows the lines "
            + versions.lineNames()
            + " only; write "
            + newest
            + ", or use an operator that knows it");
    rule(
        rules,
        "!(self in " + list(tooOld()) + ")",
        "version: older than "
            + versions.lines().stream()
                .map(Line::minimum)
                .filter(minimum -> minimum.patch() > 0)
                .map(ZooKeeperVersion::toString)
                .collect(Collectors.joining(" and "))
            + ", and can lose transactions; write "
            + newest);
  }

  private List<String> tooOld() {
    return versions.lines().stream()
        .flatMap(line ->
            IntStream.range(0, line.minimum().patch())
                .mapToObj(patch ->
                    new ZooKeeperVersion(line.minimum().major(), line.minimum().minor(), patch)))
        .map(ZooKeeperVersion::toString)
        .toList();
  }

  private static void rule(ArrayNode rules, String rule, String message) {
    rules.addObject().put("rule", rule).put("message", message);
  }

  private static String list(Collection<String> words) {
    return words.stream().map(word -> "'" + word + "'").collect(Collectors.joining(", ", "[", "]"));
  }
}

package dev.quorate.api.crd;

import dev.quorate.validation.subject.ConfigKeys;
import dev.quorate.validation.subject.ConfigKeys.RefusedKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The admission policy that warns of keys of {@code spec.config} which the definition has to let
 * through: it may not refuse unknown ones, and cannot know all that begin with a refused prefix.
 */
final class ConfigWarnings {
  private static final String TEXT =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata:
        name: zookeeper-config
      spec:
        failurePolicy: Ignore
        matchConstraints:
          resourceRules:
          - apiGroups: [zookeeper.quorate.dev]
            apiVersions: ["*"]
            operations: [CREATE, UPDATE]
            resources: [zookeeperclusters]
        variables:
        - name: keys
          expression: "has(object.spec.config) ? object.spec.config.map(k, k) : []"
        - name: known
          expression: "KNOWN"
        - name: misnamed
          expression: "MISNAMED"
        - name: refused
          expression: "variables.keys.filter(k, REFUSED)"
        - name: unknown
          expression: "variables.keys.filter(k, !(k in variables.known) && !(k in variables.refused))"
        - name: meant
          expression: "variables.known.filter(n, variables.unknown.exists(k, k.lowerAscii() == n.lowerAscii() || k in variables.misnamed && variables.misnamed[k] == n))"
        validations:
        - expression: "variables.refused.size() == 0"
          messageExpression: "'spec.config: the operator refuses ' + variables.refused.join(', ') + '; kubectl describe says why'"
        - expression: "variables.unknown.size() == 0"
          messageExpression: "'spec.config: no ZooKeeper knows ' + variables.unknown.join(', ') + ', so this is not written into zoo.cfg' + (variables.meant.size() == 0 ? '' : '; did you mean ' + variables.meant.join(', ') + '?')"
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata:
        name: zookeeper-config
      spec:
        policyName: zookeeper-config
        validationActions: [Warn]
      """;

  private ConfigWarnings() {}

  static String policy(ConfigKeys keys) {
    var known =
        new TreeSet<>(
            Stream.of(keys.integers().keySet(), keys.fractions(), keys.booleans(), keys.texts())
                .flatMap(Collection::stream)
                .toList());
    known.addAll(keys.wordLists().keySet());
    known.addAll(keys.choices().keySet());
    return TEXT.replace("KNOWN", list(known))
        .replace(
            "MISNAMED",
            keys.misnamed().entrySet().stream()
                .map(ConfigWarnings::pair)
                .collect(Collectors.joining(", ", "{", "}")))
        .replace(
            "REFUSED",
            keys.refused().stream()
                .map(RefusedKeys::prefixes)
                .flatMap(List::stream)
                .map("k.startsWith('%s')"::formatted)
                .collect(Collectors.joining(" || ")));
  }

  private static String pair(Map.Entry<String, String> misnamed) {
    return "'%s': '%s'".formatted(misnamed.getKey(), misnamed.getValue());
  }

  private static String list(Collection<String> words) {
    return words.stream().map("'%s'"::formatted).collect(Collectors.joining(", ", "[", "]"));
  }
}

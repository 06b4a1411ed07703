package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ShippedTables;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberId;
import dev.quorate.model.Role;
import dev.quorate.validation.Circumstances;
import dev.quorate.validation.EnsembleValidator;
import dev.quorate.validation.Validated;
import dev.quorate.validation.subject.OperatorDefaults;
import dev.quorate.validation.subject.Refusal;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The admission policy for annotations of the operator, which no rule of a definition can see. It
 * looks only at those that are written, and says what the operator would say of them later.
 */
final class AnnotationRules {
  private static final String NAME = "placeholder-name";
  private static final String VALUE = "Placeholder value";

  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata:
        name: zookeeper-annotations
      spec:
        failurePolicy: Ignore
        matchConstraints:
          resourceRules:
          - apiGroups: [zookeeper.quorate.dev]
            apiVersions: ["*"]
            operations: [CREATE, UPDATE]
            resources: [zookeeperclusters]
        variables:
        - name: all
          expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
        - name: before
          expression: "oldObject != null && has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}"
        - name: written
          expression: "variables.all.filter(k, !(k in variables.before) || variables.before[k] != variables.all[k])"
      """;

  private static final String BINDING =
      """
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata:
        name: zookeeper-annotations
      spec:
        policyName: zookeeper-annotations
        validationActions: [Deny]
      """;

  private static final String TIME =
      "(?i)^\\s*[+-]?[0-9]{4,10}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]"
          + "(:[0-5][0-9]([.][0-9]{0,9})?)?(Z|[+-][0-9]{1,2}(:?[0-9]{2}(:?[0-9]{2})?)?)\\s*$";

  private static final String FIRST_WORD = "VALUE.trim().split(' ', 2)[0]";

  /**
   * What holds for an annotation.
   *
   * @param holds where {@code VALUE} stands for its value
   * @param refused the metadata and specification that the operator refuses for it first
   */
  private record Rule(String key, String holds, String refused) {
    Rule(String key, String holds) {
      this(key, holds, "annotations: {%s: %s}}\nspec: {".formatted(key, VALUE));
    }
  }

  /** Of several that do not hold, the API server tells the first. */
  private static final List<Rule> RULES =
      List.of(
          new Rule(Labels.PLAN, "VALUE in ['true', 'false']"),
          new Rule(Labels.RESTART_AT, "VALUE.matches('^[!-~]{1,64}$')"),
          new Rule(Labels.RENEW_AUTHORITIES, "VALUE.matches(r'%s')".formatted(TIME)),
          new Rule(
              Labels.RECOVER_FROM,
              "VALUE.matches('^[ -~]{0,100}$') && [%s].exists(n, %s == object.metadata.name + n)"
                  .formatted(
                      MemberId.between(Role.VOTER, 0, Ensemble.MOST_VOTERS).stream()
                          .map(id -> "'-%d'".formatted(id.ordinal()))
                          .collect(Collectors.joining(", ")),
                      FIRST_WORD)),
          new Rule(
              Labels.RECOVER_FROM,
              "!has(object.spec.storage) || !has(object.spec.storage.type) || object.spec.storage.type != 'Ephemeral'",
              "annotations: {%s: %s-0}}\nspec: {storage: {type: Ephemeral}, "
                  .formatted(Labels.RECOVER_FROM, NAME)),
          new Rule(
              Labels.RESTORE,
              "!('%s' in variables.all)".formatted(Labels.RECOVER_FROM),
              "annotations: {%s: nightly, %s: %s-0}}\nspec: {"
                  .formatted(Labels.RESTORE, Labels.RECOVER_FROM, NAME)),
          new Rule(
              Labels.RESTORE,
              "VALUE.size() <= 100 && %s.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  .formatted(FIRST_WORD)),
          new Rule(
              Labels.RESTORE,
              "has(object.spec.restoreFrom)",
              "annotations: {%s: nightly}}\nspec: {".formatted(Labels.RESTORE)));

  private AnnotationRules() {}

  static String policy() {
    var policy = Serialization.unmarshal(POLICY, ObjectNode.class);
    var validations = policy.withObject("/spec").putArray("validations");
    for (var rule : RULES) {
      var value = "variables.all['%s']".formatted(rule.key());
      validations
          .addObject()
          .put(
              "expression",
              "!('%s' in variables.written) || %s"
                  .formatted(rule.key(), rule.holds().replace("VALUE", value)))
          .put("messageExpression", words(refusal(rule), value));
    }
    return CrdYaml.write(policy) + BINDING;
  }

  private static Refusal refusal(Rule rule) {
    var cluster =
        Serialization.unmarshal(
            "apiVersion: zookeeper.quorate.dev/v1alpha1\nkind: ZookeeperCluster\nmetadata: {name: %s, %s}"
                .formatted(NAME, rule.refused()),
            ZookeeperCluster.class);
    var validated =
        new EnsembleValidator(ShippedTables.read())
            .validate(cluster, new Circumstances(OperatorDefaults.shipped(), Optional.empty()));
    return ((Validated.Refused) validated)
        .refusals().stream()
            .filter(refusal -> refusal.field().equals("metadata.annotations." + rule.key()))
            .findFirst()
            .orElseThrow();
  }

  /** A value that would break the line, or is long, is not repeated. */
  private static String words(Refusal refusal, String value) {
    var text = refusal.message().replace("\\", "\\\\").replace("'", "\\'");
    return "'%s'"
        .formatted(text)
        .replace(
            "\"%s\"".formatted(VALUE),
            "' + (%1$s.matches('^[ -~]{0,60}$') ? '\"' + %1$s + '\"' : 'this value') + '"
                .formatted(value))
        .replace(NAME, "' + object.metadata.name + '");
  }
}

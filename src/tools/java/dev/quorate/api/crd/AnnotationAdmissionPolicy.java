package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Generates the ValidatingAdmissionPolicy for the operator's annotations on a ZookeeperCluster,
 * because the CEL rules of a CRD cannot see annotations. The policy checks only added or changed
 * annotations, and uses the message that the operator's own validation would report later.
 */
final class AnnotationAdmissionPolicy {
  private static final String NAME_PLACEHOLDER = "placeholder-name";
  private static final String VALUE_PLACEHOLDER = "Placeholder value";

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

  private static final String TIMESTAMP_PATTERN =
      "(?i)^\\s*[+-]?[0-9]{4,10}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]"
          + "(:[0-5][0-9]([.][0-9]{0,9})?)?(Z|[+-][0-9]{1,2}(:?[0-9]{2}(:?[0-9]{2})?)?)\\s*$";

  private static final String FIRST_WORD = "VALUE.trim().split(' ', 2)[0]";

  /**
   * A validation rule for one annotation.
   *
   * @param expression the CEL expression that must be true, in which {@code VALUE} stands for the
   *     annotation's value
   * @param invalidExample example metadata and spec for which this rule is the first violation that
   *     the operator reports
   */
  private record AnnotationRule(String key, String expression, String invalidExample) {
    AnnotationRule(String key, String expression) {
      this(key, expression, "annotations: {%s: %s}}\nspec: {".formatted(key, VALUE_PLACEHOLDER));
    }
  }

  /** The order matters, because the API server reports only the first rule that fails. */
  private static final List<AnnotationRule> RULES =
      List.of(
          new AnnotationRule(Labels.PLAN, "VALUE in ['true', 'false']"),
          new AnnotationRule(Labels.RESTART_AT, "VALUE.matches('^[!-~]{1,64}$')"),
          new AnnotationRule(
              Labels.RENEW_AUTHORITIES, "VALUE.matches(r'%s')".formatted(TIMESTAMP_PATTERN)),
          new AnnotationRule(
              Labels.RECOVER_FROM,
              "VALUE.matches('^[ -~]{0,100}$') && [%s].exists(n, %s == object.metadata.name + n)"
                  .formatted(
                      ServerIdMapping.DEFAULT
                          .idsOfOrdinalRange(Role.VOTER, 0, Ensemble.MAX_VOTERS)
                          .stream()
                          .map(id -> "'-%d'".formatted(id.ordinal()))
                          .collect(Collectors.joining(", ")),
                      FIRST_WORD)),
          new AnnotationRule(
              Labels.RESTORE,
              "!('%s' in variables.all)".formatted(Labels.RECOVER_FROM),
              "annotations: {%s: nightly, %s: %s-0}}\nspec: {"
                  .formatted(Labels.RESTORE, Labels.RECOVER_FROM, NAME_PLACEHOLDER)),
          new AnnotationRule(
              Labels.RESTORE,
              "VALUE.size() <= 100 && %s.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  .formatted(FIRST_WORD)),
          new AnnotationRule(
              Labels.RESTORE,
              "has(object.spec.restoreFrom)",
              "annotations: {%s: nightly}}\nspec: {".formatted(Labels.RESTORE)));

  private AnnotationAdmissionPolicy() {}

  static String generateYaml() {
    var policy = Serialization.unmarshal(POLICY, ObjectNode.class);
    var validations = policy.withObject("/spec").putArray("validations");
    for (var annotationRule : RULES) {
      var value = "variables.all['%s']".formatted(annotationRule.key());
      validations
          .addObject()
          .put(
              "expression",
              "!('%s' in variables.written) || %s"
                  .formatted(
                      annotationRule.key(), annotationRule.expression().replace("VALUE", value)))
          .put("messageExpression", toMessageExpression(operatorViolation(annotationRule), value));
    }
    return CrdYamlWriter.write(policy) + BINDING;
  }

  private static Violation operatorViolation(AnnotationRule annotationRule) {
    var cluster =
        Serialization.unmarshal(
            "apiVersion: zookeeper.quorate.dev/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: %s, %s}"
                .formatted(NAME_PLACEHOLDER, annotationRule.invalidExample()),
            ZookeeperCluster.class);
    var validationResult =
        new EnsembleValidator(ValidationTables.fromClasspath())
            .validate(cluster, new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
    return ((ValidationResult.Invalid) validationResult)
        .violations().stream()
            .filter(violation ->
                violation.field().equals("metadata.annotations." + annotationRule.key()))
            .findFirst()
            .orElseThrow();
  }

  /**
   * Converts the message to a CEL expression. A value that is long or would break the line is not
   * repeated in the message.
   */
  private static String toMessageExpression(Violation violation, String value) {
    var text = violation.message().replace("\\", "\\\\").replace("'", "\\'");
    return "'%s'"
        .formatted(text)
        .replace(
            "\"%s\"".formatted(VALUE_PLACEHOLDER),
            "' + (%1$s.matches('^[ -~]{0,60}$') ? '\"' + %1$s + '\"' : 'this value') + '"
                .formatted(value))
        .replace(NAME_PLACEHOLDER, "' + object.metadata.name + '");
  }
}

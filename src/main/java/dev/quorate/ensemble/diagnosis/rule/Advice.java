package dev.quorate.ensemble.diagnosis.rule;

import java.util.function.UnaryOperator;

/**
 * The user-facing text of a diagnostic rule. The remedy and the command may contain the
 * placeholders {@code {namespace}}, {@code {cluster}} and, in rules for members, {@code {pod}}.
 *
 * @param symptom what is wrong, as the rest of a sentence whose subject is the pod or the ensemble
 * @param impact the current or expected effect on clients
 * @param remedy how to fix the problem, including any commands that change something
 * @param command a read-only command to run next
 */
public record Advice(String symptom, String impact, String remedy, String command) {

  /** Returns a copy in which the placeholders are replaced. */
  public Advice withNames(String namespace, String cluster, String pod) {
    UnaryOperator<String> fillIn =
        text ->
            text.replace("{namespace}", namespace)
                .replace("{cluster}", cluster)
                .replace("{pod}", pod);
    return new Advice(symptom, impact, fillIn.apply(remedy), fillIn.apply(command));
  }

  public Advice withOverride(Evaluation.AdviceOverride specific) {
    return new Advice(specific.symptom(), impact, specific.remedy(), command);
  }
}

package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.AdoptionSource;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.Ensemble;
import java.util.regex.Pattern;

/**
 * Checks that the resource name is usable in the names of all derived Kubernetes objects, and that
 * the admitted namespaces are valid names.
 */
public final class NameRules {
  private static final Pattern DNS_LABEL = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");

  private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  private NameRules() {}

  public static void checkName(ValidationInput input, ValidationReport report) {
    String name = input.name();
    var spec = input.spec();
    boolean hasPravegaLimit =
        spec.adopt() != null
            && spec.adopt().from() == AdoptionSource.PRAVEGA_RESOURCE
            && spec.observers().replicas() == 0;
    int limit =
        hasPravegaLimit ? ZookeeperCluster.LONGEST_PRAVEGA_NAME : ZookeeperCluster.LONGEST_NAME;
    if (name.length() > limit) {
      report.reject(
          "metadata.name",
          "is longer than 40 characters, so the names and labels of the members would be too long",
          "use a shorter name");
    }
    if (!DNS_LABEL.matcher(name).matches()) {
      report.reject(
          "metadata.name",
          MessageValues.quote(name) + " cannot be used in Service names and host names",
          "use lowercase letters, digits and dashes (no dots), and start with a letter");
    }
  }

  public static void checkAdmittedNamespaces(ValidationInput input, ValidationReport report) {
    input.spec().applications().namespaces().stream()
        .filter(name -> !name.equals(Ensemble.ALL_NAMESPACES))
        .filter(name -> !NAMESPACE.matcher(name).matches())
        .forEach(name ->
            report.reject(
                "spec.applications.namespaces",
                MessageValues.quote(name) + " is not a valid namespace name",
                "use lowercase letters, digits and dashes, or \"*\" for all namespaces"));
  }
}

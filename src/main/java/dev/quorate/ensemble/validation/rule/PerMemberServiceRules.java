package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.PerMemberSpec;
import dev.quorate.api.ServiceType;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.quorum.HostName;

/**
 * Checks that {@code spec.clientService.perMember} lets clients outside the Kubernetes cluster
 * reach each member.
 */
public final class PerMemberServiceRules {
  private static final String FIELD = "spec.clientService.perMember";

  private PerMemberServiceRules() {}

  /** Replaces the member placeholder in a spec value with a pod name. */
  public static String expandMemberPlaceholder(String text, String pod) {
    return text.replace("{member}", pod);
  }

  public static void check(ValidationInput input, ValidationReport report) {
    var perMember = input.spec().clientService().perMember();
    if (perMember == null) {
      return;
    }
    MetadataRules.checkAnnotations(
        FIELD + ".annotations", SpecValues.sortedMapOrEmpty(perMember.annotations()), report);
    if (perMember.type() != ServiceType.LOAD_BALANCER
        && (perMember.type() != ServiceType.NODE_PORT || perMember.host() == null)) {
      report.reject(
          FIELD,
          "external clients cannot reach the members with these settings",
          "use type: LoadBalancer, or type: NodePort with a host that resolves to your nodes");
    } else if (perMember.host() != null) {
      checkHost(perMember, report);
    }
  }

  private static void checkHost(PerMemberSpec perMember, ValidationReport report) {
    var firstHost = expandMemberPlaceholder(perMember.host(), "zk-0");
    if (HostName.normalize(firstHost).filter(host -> !host.startsWith("*")).isEmpty()) {
      report.reject(
          FIELD + ".host",
          MessageValues.quote(perMember.host()) + " is not a valid host name or IP address",
          "use a value without a port, such as {member}.example.com");
    } else if (perMember.type() == ServiceType.LOAD_BALANCER
        && firstHost.equals(perMember.host())) {
      report.reject(
          FIELD + ".host",
          "is the same for all members, but each member has its own load balancer",
          "include {member}, as in {member}.example.com, or omit the field");
    }
  }
}

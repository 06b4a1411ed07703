package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/**
 * Settings of the per-voter Services, through which clients outside of the Kubernetes cluster reach
 * individual voters.
 */
@ResourcePart
@ValidationRule(
    value = "self.type == 'LoadBalancer' || self.type == 'NodePort' && has(self.host)",
    message =
        "clientService.perMember: not reachable by external clients; set type:"
            + " LoadBalancer, or type: NodePort with a host")
public record PerMemberSpec(
    @JsonPropertyDescription(
            "Type of the per-member Services: LoadBalancer or NodePort. NodePort requires host.")
        @Required
        @Change(Cost.LIVE)
        ServiceType type,
    @JsonPropertyDescription(
            "Host name or IP address that is published to clients and added to the certificate."
                + " {member} is replaced by the pod name, as in {member}.example.com. Default: the"
                + " address of the load balancer.")
        @Size(max = 200)
        @Change(Cost.LIVE)
        String host,
    @JsonPropertyDescription(
            "Annotations of the per-member Services. {member} is replaced by the pod name."
                + " Default: none.")
        @Size(max = 50)
        @Change(Cost.LIVE)
        Map<String, String> annotations) {}

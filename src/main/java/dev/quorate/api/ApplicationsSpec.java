package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/**
 * The namespaces, besides the ensemble's own, whose ZookeeperUsers and ZookeeperZnodes may refer to
 * an ensemble ({@code spec.applications}).
 */
@ResourcePart
public record ApplicationsSpec(
    @JsonPropertyDescription(
            "Other namespaces whose ZookeeperUsers and ZookeeperZnodes may refer to this"
                + " ensemble, or \"*\" for all. Each namespace gets its znodes under /<namespace>. If"
                + " networkPolicy.clients is unset, the NetworkPolicy also admits their pods."
                + " Default: none.")
        @Size(max = 1000)
        @ValidationRule(
            value =
                Cel.UNCHANGED
                    + "self.all(n, n == '*' || n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))",
            message =
                "applications.namespaces: invalid namespace name; use lowercase letters, digits and"
                    + " dashes, or \"*\" for all namespaces",
            optionalOldSelf = true)
        @Change(Cost.LIVE)
        List<String> namespaces) {}

package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** An HTTP proxy between the pods and their backup storage. */
@ResourcePart
public record ProxySpec(
    @JsonPropertyDescription(
            "URL of the proxy, with its port and without a login, for example"
                + " http://proxy.example.com:3128.")
        @Required
        @Size(min = 1, max = 300)
        @ValidationRule(
            value = "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')",
            message =
                "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put"
                    + " a login into the Secret in proxy.secretName")
        @Change(Cost.NOTHING)
        String url,
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace with PROXY_USERNAME and PROXY_PASSWORD, or"
                + " with the proxy's CA certificates in PROXY_CA. Its entry PROXY_URL must equal"
                + " url. If unset, the pods do not log in to the proxy.")
        @Size(min = 1, max = 253)
        @Change(Cost.NOTHING)
        String secretName) {}

package dev.quorate.ensemble.desired.pod;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.HostAliasBuilder;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.SortedMap;

/**
 * Adds host aliases to a pod template that map each voter's DNS name to its per-member Service, so
 * that the ensemble can elect a leader while the DNS service of the Kubernetes cluster is down. The
 * kubelet also writes the pod's own name and address to the hosts file, and the resolver prefers
 * that entry.
 *
 * <p>The aliases are not part of the revision (the hash whose change restarts members).
 */
final class HostAliasesTemplate {
  private HostAliasesTemplate() {}

  /**
   * Adds the aliases and DNS options.
   *
   * @param addresses the addresses of the voters that have a Service; other names are resolved
   *     through DNS
   */
  static PodTemplateSpec applyTo(
      PodTemplateSpec template,
      ResourceNames resourceNames,
      SortedMap<MemberId, String> addresses) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .withHostAliases(
            addresses.entrySet().stream()
                .map(voter -> alias(voter.getValue(), resourceNames.host(voter.getKey())))
                .toList())
        .withDnsConfig(shortDnsTimeout())
        .endSpec()
        .build();
  }

  private static HostAlias alias(String address, String host) {
    return new HostAliasBuilder().withIp(address).withHostnames(host).build();
  }

  /**
   * A server delays its election while it waits for a DNS response, so the timeout is one second
   * instead of five.
   */
  private static PodDNSConfig shortDnsTimeout() {
    return new PodDNSConfigBuilder()
        .addNewOption("timeout", "1")
        .addNewOption("attempts", "5")
        .build();
  }
}

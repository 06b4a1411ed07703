package dev.quorate.model.quorum;

/**
 * Specifies which IP addresses the DNS names of the voters' pods, such as {@code zk-0.zk-members},
 * resolve to. A stable address, which is the IP of the voter's per-member Service, prevents clients
 * from caching the address of a deleted pod.
 */
public enum PodDnsMode {
  /** The pod's IP address, which changes when the pod is replaced. */
  POD_ADDRESS,
  /**
   * The pod's IP address and, if the DNS server reads the operator's EndpointSlice, also the
   * address of the voter's Service.
   */
  BOTH_ADDRESSES,
  /** Only the address of the voter's Service, so that a cached address stays valid. */
  STABLE_ADDRESS
}

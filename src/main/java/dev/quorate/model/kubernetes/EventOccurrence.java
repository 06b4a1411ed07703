package dev.quorate.model.kubernetes;

import java.time.Instant;

/**
 * One occurrence of a {@link ClusterEvent} on a custom resource of any kind, from which the
 * Kubernetes Event is written. Except for users and znodes, it is also passed to the webhook
 * notifier. When the same event recurs, the new occurrence has the same identity.
 *
 * @param cluster the name of the resource, which need not be a {@code ZookeeperCluster}
 * @param identity a short ID that is valid in any Kubernetes name and is equal for equal events of
 *     the same resource
 */
public record EventOccurrence(
    String namespace, String cluster, String identity, ClusterEvent clusterEvent, Instant at) {}

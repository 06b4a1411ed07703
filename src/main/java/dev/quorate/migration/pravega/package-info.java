/**
 * Serves the {@code ZookeeperCluster} of {@code zookeeper.pravega.io}, which Solr's operator
 * creates (decision 64). Each such resource owns a Quorate ZookeeperCluster of the same name. Start
 * with {@link PravegaReconciler}.
 */
package dev.quorate.migration.pravega;

/**
 * Integration tests of user workflows and faults against a complete local cluster: a simulated API
 * server, controllers and kubelet, an operator process, real ZooKeeper servers, and clients that
 * write continuously. Each area has a subpackage, and this package holds the helpers that they
 * share. Start with {@link EnsembleTestBase} and {@link FirstClusterIT}.
 */
package dev.quorate.scenario;

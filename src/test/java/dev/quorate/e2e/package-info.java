/**
 * End-to-end tests of the operator as users run it: an image in a Deployment, installed as the
 * README describes, on a real Kubernetes cluster with real nodes, volumes and DNS. The tests run
 * with {@code -Pe2e} against the cluster in {@code KUBECONFIG}, from inside its network, and do not
 * depend on how that cluster was created. Each area has a subpackage. Start with {@link
 * NodeTestBase} and {@link EnsembleLifecycleE2E}.
 */
package dev.quorate.e2e;

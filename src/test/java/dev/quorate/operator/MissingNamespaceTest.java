package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.local.api.rest.FaultInjector.Injection;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which namespaces the operator watches while it may not read some of them. */
class MissingNamespaceTest extends OperatorTestBase {
  private static final Set<String> CONFIGURED = Set.of("one", "two");

  @BeforeEach
  void installCrd() {
    applyFile(CRD_FILE);
  }

  @Test
  void forbiddenNamespaceIsSkippedUntilItReturns() {
    var denial = reject("two", 403);
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      assertThat(namespaces.selected()).containsExactly("one");
      assertThat(CONFIGURED).filteredOn(namespaces::isMissing).containsExactly("two");
      assertThat(namespaces.check()).isEmpty();

      denial.close();

      assertThat(namespaces.check()).as("one check is not enough").isEmpty();
      assertThat(namespaces.check().orElseThrow()).endsWith("[one, two], instead of [one]");
    }
  }

  @Test
  void namespaceThatDisappearsRestartsTheOperator() {
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      reject("two", 403);

      assertThat(namespaces.check()).isEmpty();
      assertThat(namespaces.check().orElseThrow()).endsWith("[one], instead of [one, two]");
    }
  }

  /** An empty selection would stand for all namespaces of the Kubernetes cluster. */
  @Test
  void withoutAnyPermissionTheOperatorWaitsForTheFirstNamespace() {
    var denial = reject("one", 403);
    reject("two", 403);
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      assertThat(namespaces.selected()).isEqualTo(CONFIGURED);
      assertThat(CONFIGURED).allMatch(namespaces::isMissing);
      assertThat(namespaces.check()).isEmpty();

      denial.close();

      assertThat(namespaces.check()).isEmpty();
      assertThat(namespaces.check()).isPresent();
    }
  }

  @Test
  void otherErrorsSkipNoNamespace() {
    reject("two", 401);
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      assertThat(namespaces.selected()).isEqualTo(CONFIGURED);
      assertThat(namespaces.check()).isEmpty();
      assertThat(namespaces.check()).isEmpty();
      assertThat(CONFIGURED).noneMatch(namespaces::isMissing);
    }
  }

  private Injection reject(String namespace, int status) {
    return server
        .faultInjector()
        .inject(
            request -> request.namespace().equals(namespace),
            new Fault.Reject(status, "Rejected", "rejected by the test"));
  }
}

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
  private static final boolean WATCHING = true;
  private static final boolean NOT_WATCHING = false;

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
      assertThat(namespaces.check(WATCHING)).isEmpty();

      denial.close();

      assertThat(namespaces.check(WATCHING)).as("one check is not enough").isEmpty();
      assertThat(namespaces.check(WATCHING).orElseThrow()).endsWith("[one, two], instead of [one]");
    }
  }

  @Test
  void namespaceThatDisappearsRestartsTheOperator() {
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      reject("two", 403);

      assertThat(namespaces.check(NOT_WATCHING)).isEmpty();
      assertThat(namespaces.check(NOT_WATCHING).orElseThrow())
          .endsWith("[one], instead of [one, two]");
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
      assertThat(namespaces.check(NOT_WATCHING)).isEmpty();

      denial.close();

      assertThat(namespaces.check(NOT_WATCHING)).isEmpty();
      assertThat(namespaces.check(NOT_WATCHING)).isPresent();
    }
  }

  @Test
  void otherErrorsSkipNoNamespace() {
    reject("two", 401);
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      assertThat(namespaces.selected()).isEqualTo(CONFIGURED);
      assertThat(namespaces.check(NOT_WATCHING)).isEmpty();
      assertThat(namespaces.check(NOT_WATCHING)).isEmpty();
      assertThat(CONFIGURED).noneMatch(namespaces::isMissing);
    }
  }

  @Test
  void onlyMissingNamespacesArePolledWhileTheInformersWatch() {
    reject("two", 403);
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      server.requestLog().clear();

      assertThat(namespaces.check(WATCHING)).isEmpty();

      assertThat(server.requestLog().entries(_ -> true))
          .map(entry -> entry.request().namespace())
          .containsOnly("two");
    }
  }

  @Test
  void errorInOneNamespaceKeepsTheAnswersOfTheOthers() {
    reject("one", 401);
    var denial = reject("two", 403);
    try (var namespaces = new WatchedNamespaces(client, CONFIGURED)) {
      assertThat(namespaces.selected()).containsExactly("one");

      denial.close();

      assertThat(namespaces.check(NOT_WATCHING)).isEmpty();
      assertThat(namespaces.check(NOT_WATCHING)).isPresent();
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

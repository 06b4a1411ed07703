package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;

/**
 * The base class for tests of the rules that the operator records. The server of the fixture does
 * not enforce them, so a client sees only the effect of the ACLs.
 */
abstract class SubtreeRuleTestBase extends UserZnodeTestBase {
  static final AccessEnforcement INACTIVE = AccessEnforcement.inactive("zk-0 needs a restart");
  static final String RULES = "/zookeeper/quorate/access/subtrees";

  @BeforeEach
  void enforceCompletely() {
    setEnforcement(AccessEnforcement.COMPLETE);
  }

  void setEnforcement(AccessEnforcement enforcement) {
    fixture.access = enforcement;
    fixture.cacheEnsembles(true);
  }

  Optional<SubtreeRule> rule(String path) throws RequestFailedException {
    try (var session = fixture.server().superuserSession()) {
      return new AccessRecords(new OperatorZnodes(session)).findRule(path);
    }
  }

  void awaitRule(String path, SubtreeRule expected) {
    fixture.await(() -> assertThat(rule(path)).contains(expected));
  }

  void awaitCondition(String namespace, String znode, String type, String... parts) {
    fixture.await(() -> assertThat(fixture.conditionText(namespace, znode, type)).contains(parts));
  }

  /** Returns {@code status.protect} as soon as the status describes the current spec. */
  ZnodeProtection protection(String namespace, String name) {
    fixture.await(() -> {
      var znode = fixture.znode(namespace, name);
      assertThat(znode.getStatus().observedGeneration())
          .isEqualTo(znode.getMetadata().getGeneration());
    });
    return fixture.znode(namespace, name).getStatus().protect();
  }

  void createUser(String namespace, String name) {
    fixture.user(namespace, name, "Password");
    fixture.await(() -> assertThat(fixture.userReadyText(namespace, name)).startsWith("True"));
  }

  void deleteAsSuperuser(String path) throws RequestFailedException {
    try (var session = fixture.server().superuserSession()) {
      session.deleteRecursively(path);
    }
  }

  /** Deletes a resource, and makes the operator forget it. */
  void deleteLongAgo(String namespace, String name) {
    fixture.stopOperator();
    delete(fixture.znode(namespace, name));
    var configMap =
        fixture.client().configMaps().inNamespace(namespace).withName(name + "-zookeeper");
    fixture.await(() -> assertThat(configMap.get()).isNull());
    fixture.startOperator();
  }
}

package dev.quorate.scenario.access;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.login.SaslScenario;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Switches DIGEST-MD5 on and off in a running ensemble, and kills the operator in every stage. */
@Tag("sasl")
class SaslIT extends EnsembleTestBase {
  @AutoClose private SaslScenario scenario;

  @BeforeAll
  void startEnsembleWithoutSasl() {
    startEnsemble("sasl", threeVoters("3.9.6", ""));
    scenario =
        new SaslScenario(
            kubernetes,
            "default",
            liveMembers::addresses,
            () -> {
              cluster.operator().signal("KILL");
              cluster.startOperator();
            });
  }

  @Test
  @Order(1)
  void loginsArePublishedOnlyAfterAllMembersHaveSasl(TestReporter reporter) throws Exception {
    scenario.enable(reporter);
  }

  @Test
  @Order(2)
  void addingAndRemovingAUserRestartsNoMember(TestReporter reporter) throws Exception {
    scenario.addAndRemoveUser(reporter);
  }

  @Test
  @Order(3)
  void bothPasswordsWorkAfterARotation(TestReporter reporter) throws Exception {
    scenario.rotatePassword(reporter);
  }

  @Test
  @Order(4)
  void requiredWaitsForAnonymousClients(TestReporter reporter) throws Exception {
    scenario.require(reporter);
  }

  /**
   * The members reject the new password, so the operator cannot use the superuser to pass the write
   * check.
   */
  @Test
  @Order(5)
  void superuserPasswordCanBeReplacedWhileSaslIsRequired() {
    var before = liveMembers.uids();
    kubernetes.secrets().inNamespace("default").withName("zk-superuser").delete();
    awaitThreeNewPods(before);
  }

  @Test
  @Order(6)
  void removalWaitsForUsersAndClientsWithALogin(TestReporter reporter) throws Exception {
    scenario.disable(reporter);
  }
}

package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.model.job.TaskJson;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the pods and the status of restore checks and subtree restores. */
@Tag("slow")
class RestoreControllerTest extends BackupControllersTestBase {
  private static final String LAST_TRANSACTION =
      ", \"dataTime\": \"2025-12-31T23:59:58.250Z\", \"lastZxid\": \"10000002a\"";

  @Test
  void restoreCheckRecursAndFailsWhenTheDataGetsTooOld() throws Exception {
    create(
        "ZookeeperRestore",
        "drill",
        ", mode: Check, check: {intervalMinutes: 2, maxAgeMinutes: 30}");
    assertThat(kubelet.awaitPod("drill-check").getSpec().getSecurityContext().getRunAsUser())
        .as("OpenShift assigns it")
        .isNull();
    var dataTime = now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofMinutes(28));
    var result = TaskJson.write(new RestoreCheckResult(dataTime, "loaded"));
    kubelet.terminatePod("drill-check", 0, result);
    awaitReady(ZookeeperRestore.class, "drill", "True DataRestorable", Kstatus.CURRENT);
    assertThat(gauge("quorate_restore_check_failing")).containsExactly(0.0);
    assertThat(gauge("quorate_restore_check_data_timestamp_seconds"))
        .containsExactly((double) dataTime.getEpochSecond());

    clockOffset = Duration.ofMinutes(3); // a larger offset would make new pods look stuck
    client
        .resource(resource(ZookeeperRestore.class, "drill"))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");
    kubelet.awaitPod("drill-check-r2");
    Eventually.passes(() ->
        assertThat(condition(resource(ZookeeperRestore.class, "drill"), "Ready"))
            .contains("False DataNotRestorable"));
    assertThat(gauge("quorate_restore_check_failing")).containsExactly(1.0);

    client.resource(resource(ZookeeperRestore.class, "drill")).delete();
    Eventually.passes(() -> assertThat(gauge("quorate_restore_check_failing")).isEmpty());
  }

  /** Starts a subtree restore, and returns the task of its pod. */
  private SubtreeTask startSubtreeRestore() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperRestore", "shop", ", path: /shop, until: '2026-01-01T00:00:00Z'");
    return kubelet.awaitPod("shop-subtree").getSpec().getContainers().getFirst().getEnv().stream()
        .filter(variable -> String.valueOf(variable.getValue()).startsWith("{"))
        .map(variable -> TaskJson.read(variable.getValue(), SubtreeTask.class))
        .findFirst()
        .orElseThrow();
  }

  private void terminateSubtreePod(String moreFields) throws Exception {
    kubelet.terminatePod(
        "shop-subtree",
        0,
        "{\"succeeded\": true, \"message\": \"done\", \"created\": 1%s}".formatted(moreFields));
  }

  private JsonNode finishSubtreeRestore(String moreFields) throws Exception {
    terminateSubtreePod(moreFields);
    awaitReady(ZookeeperRestore.class, "shop", "True RestoreCompleted", Kstatus.CURRENT);
    return new ObjectMapper().valueToTree(resource(ZookeeperRestore.class, "shop").getStatus());
  }

  /** The address of a member's pod changes with a restart, and any other pod may inherit it. */
  @Test
  void restorePodConnectsToTheServicesOfTheMembers() throws Exception {
    assertThat(startSubtreeRestore().target().servers())
        .containsExactly(
            "zk-member-0.ns.svc.cluster.local:2181",
            "zk-member-1.ns.svc.cluster.local:2181",
            "zk-member-2.ns.svc.cluster.local:2181");
    assertThat(finishSubtreeRestore("").has("lastZxid")).as("a pod of an older image").isFalse();
  }

  @Test
  void restoreReportsItsLastTransaction() throws Exception {
    startSubtreeRestore();
    var status = finishSubtreeRestore(LAST_TRANSACTION);
    assertThat(status.path("dataTime").asText()).isEqualTo("2025-12-31T23:59:58.250Z");
    assertThat(status.path("lastZxid").asText()).isEqualTo("10000002a");
  }

  @Test
  void restoreLogsTheStatusFieldThatAnOlderCrdLacks() throws Exception {
    removeStatusField("zookeeperrestores", "lastZxid");
    startSubtreeRestore();
    var logger = (Logger) LoggerFactory.getLogger("dev.quorate.runtime.loop");
    var logged = new ListAppender<ILoggingEvent>();
    logged.list = new CopyOnWriteArrayList<>();
    logged.start();
    logger.addAppender(logged);
    try {
      terminateSubtreePod(LAST_TRANSACTION);

      Eventually.passes(() ->
          assertThat(logged.list)
              .extracting(ILoggingEvent::getFormattedMessage)
              .contains(
                  "cannot write the status, because the ZookeeperRestore CRD is older than the operator and has no status.lastZxid; upgrade the CRDs"));
    } finally {
      logger.detachAppender(logged);
    }
  }
}

package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.MemberQueries;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One fault of a node in a campaign: which node fails, and what that may do to the ensemble. */
final class CampaignNodeFault {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignNodeFault.class);

  private final CampaignPlatform cluster;
  private final CampaignAdministrator administrator;
  private final CampaignStep fault;
  private final CampaignSpec spec;
  private final MemberQueries members;
  private final List<Pod> pods;
  private final String node;

  CampaignNodeFault(
      CampaignPlatform cluster,
      CampaignAdministrator administrator,
      CampaignStep fault,
      CampaignSpec spec) {
    this.cluster = cluster;
    this.administrator = administrator;
    this.fault = fault;
    this.spec = spec;
    members = new MemberQueries(cluster.client(), ZK);
    pods = members.listPods();
    node = chooseNode();
  }

  /**
   * Returns the leader's node, unless it has most copies of ephemeral data. Whether their loss
   * needs a recovery depends on timing, so {@link CampaignStep#LOSE_MAJORITY} covers that case.
   */
  private String chooseNode() {
    var leader = members.awaitLeader();
    boolean mayHaveMajority =
        spec.isPersistent() || !spec.isRedundant() || fault == CampaignStep.DRAIN_NODE;
    return pods.stream()
        .filter(CampaignNodeFault::isVoter)
        .sorted(Comparator.comparing(pod -> !pod.getMetadata().getName().equals(leader)))
        .map(pod -> pod.getSpec().getNodeName())
        .filter(candidate -> mayHaveMajority || !hasMajority(candidate))
        .findFirst()
        .orElseThrow(() -> new AssertionError("all voters run on one of the three workers"));
  }

  private static boolean isVoter(Pod pod) {
    return pod.getMetadata().getName().matches("zk-\\d+");
  }

  private List<Pod> podsOn(String name) {
    return pods.stream().filter(pod -> pod.getSpec().getNodeName().equals(name)).toList();
  }

  private boolean hasMajority(String name) {
    return podsOn(name).stream().filter(CampaignNodeFault::isVoter).count() > spec.voters() / 2;
  }

  /** The PDB lets a drain evict only one voter at a time. */
  boolean causesOutage() {
    return fault == CampaignStep.DRAIN_NODE ? !spec.isRedundant() : hasMajority(node);
  }

  /** An emptyDir survives a reboot, but no eviction. */
  boolean losesAllData() {
    return !spec.canRestart() && fault != CampaignStep.REBOOT_NODE;
  }

  /**
   * Makes the node fail and return, and waits until the ensemble has recovered.
   *
   * @param whileAway runs before the node returns, unless the node only reboots
   */
  void run(Runnable whileAway) throws Exception {
    var failed = uids(podsOn(node));
    var others = uids(pods).stream().filter(uid -> !failed.contains(uid)).toList();
    LOG.info(
        "{} has {}", node, podsOn(node).stream().map(pod -> pod.getMetadata().getName()).toList());
    boolean evicts = fault != CampaignStep.REBOOT_NODE;
    try (var _ = cluster.failNode(fault, node)) {
      if (fault == CampaignStep.POWER_OFF_NODE || fault == CampaignStep.DISCONNECT_NODE) {
        awaitStuckPods(failed);
      }
      if (evicts) {
        whileAway.run();
      }
    }
    if (evicts) {
      cluster.await(() -> assertThat(members.uids()).doesNotContainAnyElementsOf(failed));
    }
    administrator.awaitFinished(spec);
    assertThat(members.uids()).as("the pods of the other nodes").containsAll(others);
  }

  /** Waits until Kubernetes has evicted the pods, and checks how the operator treats them. */
  private void awaitStuckPods(List<String> failed) {
    cluster.await(() ->
        assertThat(uids(members.listPods().stream().filter(Pod::isMarkedForDeletion).toList()))
            .as("terminating pods")
            .containsAll(failed));
    var user = new ClusterUser(cluster);
    cluster.await(() -> {
      assertThat(user.isReady(ZK)).as("Ready").isFalse();
      assertThat(user.condition(ZK, "QuorumAvailable"))
          .as("QuorumAvailable")
          .matches(causesOutage() ? "(False|Unknown) .*" : "True .*");
    });
    cluster.awaitReconciles(2);
    administrator.investigateProblems();
    assertThat(members.uids()).as("the pods, whose servers may still run").isEqualTo(uids(pods));
  }

  private static List<String> uids(List<Pod> pods) {
    return pods.stream().map(pod -> pod.getMetadata().getUid()).sorted().toList();
  }
}

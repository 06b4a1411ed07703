package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import org.junit.jupiter.api.Test;

class NameRulesTest {
  private static final int MAX_LABEL_LENGTH = 63;
  private static final int REVISION_HASH_LENGTH = 10;

  @Test
  void namesDerivedFromTheLongestClusterNameFitInALabel() {
    var resourceNames =
        new ResourceNames("ns", "n".repeat(ZookeeperCluster.LONGEST_NAME), "cluster.local");

    assertThat(resourceNames.observersStatefulSet() + "-" + "h".repeat(REVISION_HASH_LENGTH))
        .as("label controller-revision-hash")
        .hasSizeLessThanOrEqualTo(MAX_LABEL_LENGTH);
    assertThat(resourceNames.pod(new MemberId(MemberId.MAX_VALUE)))
        .as("host name and label statefulset.kubernetes.io/pod-name")
        .hasSizeLessThanOrEqualTo(MAX_LABEL_LENGTH);
    assertThat(resourceNames.membersService())
        .as("Service")
        .hasSizeLessThanOrEqualTo(MAX_LABEL_LENGTH);
    assertThat(resourceNames.clientService())
        .as("Service")
        .hasSizeLessThanOrEqualTo(MAX_LABEL_LENGTH);
  }
}

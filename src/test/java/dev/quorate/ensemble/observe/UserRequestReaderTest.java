package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts.UserRequests;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserRequestReaderTest {
  private static Pod pod(Map<String, String> annotations) {
    return new PodBuilder()
        .withNewMetadata()
        .withUid("uid")
        .withAnnotations(annotations)
        .endMetadata()
        .build();
  }

  private static Optional<StatefulSet> statefulSet(Map<String, String> annotations) {
    return Optional.of(
        new StatefulSetBuilder()
            .withNewSpec()
            .withNewTemplate()
            .withNewMetadata()
            .withAnnotations(annotations)
            .endMetadata()
            .endTemplate()
            .endSpec()
            .build());
  }

  private static UserRequests read(Pod pod, Optional<StatefulSet> statefulSet) {
    return UserRequestReader.read(pod, statefulSet, Optional.empty());
  }

  /** A node drain has evicted the pod on which the request was made. */
  @Test
  void replaceRequestFromAnEarlierPodStillApplies() {
    var plainStatefulSet = statefulSet(Map.of());
    var earlierPodUid = Optional.of("uid of another pod");
    assertThat(UserRequestReader.read(pod(Map.of()), plainStatefulSet, earlierPodUid))
        .isEqualTo(new UserRequests(true, false));
    assertThat(
            UserRequestReader.read(
                pod(Map.of(Labels.REPLACE, "false")), plainStatefulSet, earlierPodUid))
        .isEqualTo(UserRequests.NONE);
    assertThat(UserRequestReader.read(pod(Map.of()), plainStatefulSet, Optional.of("uid")))
        .as("taken back on the same pod")
        .isEqualTo(UserRequests.NONE);
  }

  @Test
  void podAnnotationsRequestReplacementOrRestart() {
    var plainStatefulSet = statefulSet(Map.of());
    assertThat(read(pod(Map.of()), plainStatefulSet)).isEqualTo(UserRequests.NONE);
    assertThat(read(pod(Map.of(Labels.REPLACE, "true")), plainStatefulSet))
        .isEqualTo(new UserRequests(true, false));
    assertThat(read(pod(Map.of(Labels.RESTART, "true")), plainStatefulSet))
        .isEqualTo(new UserRequests(false, true));
    assertThat(read(pod(Map.of(Labels.RESTART, "yes")), plainStatefulSet))
        .isEqualTo(UserRequests.NONE);
  }

  @Test
  void rolloutRestartAppliesOnlyToOlderPods() {
    var restarted = statefulSet(Map.of(Labels.RESTARTED_AT, "11:00"));
    assertThat(read(pod(Map.of()), restarted).restart()).isTrue();
    assertThat(read(pod(Map.of(Labels.RESTARTED_AT, "10:00")), restarted).restart()).isTrue();
    assertThat(read(pod(Map.of(Labels.RESTARTED_AT, "11:00")), restarted).restart()).isFalse();
    assertThat(read(pod(Map.of(Labels.RESTARTED_AT, "10:00")), Optional.empty()).restart())
        .isFalse();
  }

  @Test
  void requestInThePodTemplateIsIgnored() {
    var requests = Map.of(Labels.REPLACE, "true", Labels.RESTART, "true");
    assertThat(read(pod(requests), statefulSet(requests))).isEqualTo(UserRequests.NONE);
  }
}

package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that only the job container determines the status of a backup or trial pod. */
class JobPodStatusTest {
  private static final String MESH_TERMINATED =
      "{name: mesh, state: {terminated: {exitCode: 137}}}";
  private static final String MESH_WAITING =
      "{name: mesh, state: {waiting: {reason: ImagePullBackOff}}}";

  @Test
  void terminatedSidecarDoesNotEndTheBackup() {
    assertThat(
            JobPodStatus.termination(
                pod(MESH_TERMINATED + ", {name: backup, state: {running: {}}}")))
        .isEmpty();
  }

  @Test
  void backupResultComesFromTheJobContainer() {
    var jobContainer = "{name: backup, state: {terminated: {exitCode: 0, message: done}}}";

    assertThat(JobPodStatus.termination(pod(MESH_TERMINATED + ", " + jobContainer)))
        .map(ContainerStateTerminated::getMessage)
        .contains("done");
  }

  @Test
  void trialFailureComesFromTheJobContainer() {
    var jobContainer =
        "{name: restore-trial, state: {terminated: {exitCode: 1, message: no such bucket}}}";

    assertThat(JobPodStatus.toRestoreTrial(pod(MESH_WAITING + ", " + jobContainer)).problem())
        .contains("no such bucket");
  }

  @ParameterizedTest
  @CsvSource({
    "'reason: ContainerCreating', false",
    "'reason: ContainerCreating, message: pulling the image', false",
    "'reason: PodInitializing, message: waiting for a sidecar', false",
    "'', false",
    "'reason: CreateContainerConfigError, message: no such Secret', true"
  })
  void normalStartOfATrialIsNoProblem(String waiting, boolean isProblem) {
    var jobContainer = "{name: restore-trial, state: {waiting: {%s}}}".formatted(waiting);

    assertThat(JobPodStatus.toRestoreTrial(pod(jobContainer)).problem().isPresent())
        .isEqualTo(isProblem);
  }

  /** Otherwise the restore would wait forever. */
  @Test
  void trialPassesWhileASidecarIsStillRunning() {
    var jobContainer = "{name: restore-trial, state: {terminated: {exitCode: 0}}}";
    var mesh = "{name: mesh, ready: true, state: {running: {}}}";

    assertThat(JobPodStatus.toRestoreTrial(pod(mesh + ", " + jobContainer)).passed()).isTrue();
    assertThat(JobPodStatus.isRunningAfterJobExit(pod(mesh + ", " + jobContainer))).isTrue();
    assertThat(JobPodStatus.toRestoreTrial(pod(mesh)).passed()).isFalse();
    assertThat(JobPodStatus.isRunningAfterJobExit(pod(mesh))).isFalse();
  }

  /** The pull Secret for the operator's image may exist only in the operator's namespace. */
  @Test
  void imagePullErrorNamesThePullSecrets() {
    var waiting =
        Serialization.unmarshal(
            """
            metadata: {name: nightly, namespace: team-a}
            spec: {imagePullSecrets: [{name: registry}, {name: mirror}]}
            status:
              containerStatuses: [{name: backup, state: {waiting: {reason: ImagePullBackOff}}}]
            """,
            Pod.class);

    assertThat(JobPodStatus.waitingReason(waiting).orElseThrow())
        .startsWith("ImagePullBackOff")
        .endsWith("namespace team-a needs the image pull Secret registry or mirror");
  }

  private static Pod pod(String containers) {
    return Serialization.unmarshal(
        "metadata: {name: nightly}\nspec: {}\nstatus: {phase: Running, containerStatuses: [%s]}"
            .formatted(containers),
        Pod.class);
  }
}

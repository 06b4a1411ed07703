package dev.quorate.ensemble.desired.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.job.JobImage;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.testing.Ensembles;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that backup and restore pods have the user ID of members, and the pull Secrets for their
 * image.
 */
class MemberTemplateTest {
  private static final JobImage IMAGE = new JobImage("quorate:1", List.of("registry", "mirror"));

  @Test
  void jobPodsHaveThePullSecretsOfMembersAndOperator() {
    var ensemble = Ensembles.of(3).pod(pod -> pod.imagePullSecrets("own", "mirror")).build();

    assertThat(JobPodSpec.of(ensemble, IMAGE).getImagePullSecrets())
        .extracting(LocalObjectReference::getName)
        .containsExactly("own", "mirror", "registry");
  }

  @Test
  void jobPodsHaveNoUserIdWhenTheClusterAssignsIt() {
    var ensemble =
        Ensembles.of(3)
            .pod(pod -> pod.securityContext(PodSecurityDefaults.restrictedContext(true)))
            .build();

    var context = JobPodSpec.of(ensemble, IMAGE).getSecurityContext();
    assertThat(context.getRunAsNonRoot()).isTrue();
    assertThat(context.getRunAsUser()).isNull();
    assertThat(context.getFsGroup()).isNull();
  }
}

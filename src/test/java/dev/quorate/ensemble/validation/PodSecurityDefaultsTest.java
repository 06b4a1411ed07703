package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.model.spec.PodSettings;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the members' security context on a Kubernetes cluster that assigns user IDs, such as
 * OpenShift.
 */
class PodSecurityDefaultsTest {
  private static final String REQUIRED_SCC = "openshift.io/required-scc";

  private static PodSettings onOpenShift(String pod) {
    var defaults = OperatorDefaults.builtIn().withAssignedUsers(true);
    var validationResult =
        ValidationFixture.VALIDATOR.validate(
            ValidationFixture.cluster("pod: {%s}%s".formatted(pod, ValidationFixture.STORAGE)),
            new ValidationContext(defaults, Optional.empty()));
    assertThat(validationResult).isInstanceOf(ValidationResult.Valid.class);
    return ((ValidationResult.Valid) validationResult).ensemble().pod();
  }

  /**
   * Without the annotation, OpenShift may select a more privileged SCC, under which the ZooKeeper
   * image runs as root.
   */
  @Test
  void defaultOnOpenShiftHasNoUserIdAndRequiresTheRestrictedScc() {
    var pod = onOpenShift("");

    assertThat(pod.securityContext()).map(PodSecurityContext::getRunAsNonRoot).contains(true);
    assertThat(pod.securityContext()).map(PodSecurityContext::getRunAsUser).isEmpty();
    assertThat(pod.annotations()).containsEntry(REQUIRED_SCC, "restricted-v2");
    assertThat(onOpenShift("annotations: {%s: mine}".formatted(REQUIRED_SCC)).annotations())
        .containsEntry(REQUIRED_SCC, "mine");
  }

  private static List<String> warnings(String spec) {
    return ValidationFixture.warnings(spec + ValidationFixture.STORAGE).stream()
        .filter(warning -> warning.contains("securityContext"))
        .toList();
  }

  @Test
  void partialSecurityContextGetsAWarningThatNamesWhatIsMissing() {
    assertThat(warnings("pod: {securityContext: {runAsUser: 1000, fsGroup: 1000}}"))
        .singleElement()
        .asString()
        .contains("spec.pod.securityContext", "runAsNonRoot: true and seccompProfile");
    assertThat(warnings("observers: {replicas: 1, pod: {securityContext: {runAsNonRoot: true}}}"))
        .singleElement()
        .asString()
        .contains("spec.observers.pod.securityContext", "add seccompProfile");
  }

  @Test
  void restrictedOrRootSecurityContextGetsNoWarning() {
    assertThat(warnings("pod: {securityContext: {runAsUser: 0}}")).isEmpty();
    assertThat(
            warnings(
                "pod: {securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}}"))
        .isEmpty();
  }

  @Test
  void securityContextFromTheSpecOverridesTheDefault() {
    var pod = onOpenShift("securityContext: {runAsUser: 7}");

    assertThat(pod.securityContext()).map(PodSecurityContext::getRunAsUser).contains(7L);
    assertThat(pod.annotations()).isEmpty();
  }
}

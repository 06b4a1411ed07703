package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks for every golden case that the rendered objects of a cluster are consistent with each
 * other.
 */
class DesiredResourcesConsistencyTest {
  private static final int MAX_LABEL_LENGTH = 63;

  static List<DesiredResourcesCase> all() throws IOException {
    return DesiredResourcesCase.all();
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyObjectIsOwnedByTheResourceAndCopiesNoneOfItsMetadata(DesiredResourcesCase golden)
      throws IOException {
    assertThat(golden.desired().inApplyOrder())
        .allSatisfy(object -> {
          var metadata = object.getMetadata();
          assertThat(metadata.getOwnerReferences())
              .singleElement()
              .satisfies(owner -> {
                assertThat(owner.getController()).isTrue();
                assertThat(owner.getBlockOwnerDeletion()).isTrue();
                assertThat(owner.getUid()).isEqualTo(golden.ensemble().owner().uid());
              });
          assertThat(metadata.getLabels())
              .containsEntry("zookeeper.quorate.dev/cluster", golden.ensemble().owner().name())
              .doesNotContainKey("app.kubernetes.io/instance");
          assertThat(Objects.toString(metadata.getAnnotations())).doesNotContain("argocd");
        });
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyNameAndLabelValueHasAtMost63Characters(DesiredResourcesCase golden) throws IOException {
    var desired = golden.desired();
    // This has the length of the controller-revision-hash label that a StatefulSet gives its pods.
    var revisionLabel = desired.voters().getMetadata().getName() + "-0123456789";
    var names = desired.inApplyOrder().stream().map(object -> object.getMetadata().getName());
    var labels =
        desired.inApplyOrder().stream()
            .map(HasMetadata::getMetadata)
            .flatMap(metadata -> metadata.getLabels().values().stream());

    assertThat(Stream.of(Stream.of(revisionLabel), names, labels).flatMap(s -> s))
        .allSatisfy(text -> assertThat(text).hasSizeLessThanOrEqualTo(MAX_LABEL_LENGTH));
  }

  @ParameterizedTest
  @MethodSource("all")
  void everySelectorMatchesThePods(DesiredResourcesCase golden) throws IOException {
    var desired = golden.desired();
    var pods = template(desired).getMetadata().getLabels();

    assertThat(pods).containsAllEntriesOf(desired.headlessService().getSpec().getSelector());
    assertThat(pods)
        .containsAllEntriesOf(desired.voters().getSpec().getSelector().getMatchLabels());
    assertThat(pods).containsAllEntriesOf(desired.pdb().getSpec().getSelector().getMatchLabels());
    assertThat(
            pods.entrySet().containsAll(desired.clientService().getSpec().getSelector().entrySet()))
        .as("clients reach the pods")
        .isEqualTo(golden.topology().formed());
  }

  /** Some admission policies reject a Service with the selector of another. */
  @ParameterizedTest
  @MethodSource("all")
  void everyServiceHasADifferentSelector(DesiredResourcesCase golden) throws IOException {
    assertThat(golden.desired().inApplyOrder())
        .filteredOn(Service.class::isInstance)
        .map(service -> ((Service) service).getSpec().getSelector())
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyMountHasItsVolume(DesiredResourcesCase golden) throws IOException {
    var desired = golden.desired();
    var volumes = template(desired).getSpec().getVolumes().stream().map(Volume::getName);
    var pvcTemplates =
        desired.voters().getSpec().getVolumeClaimTemplates().stream()
            .map(pvc -> pvc.getMetadata().getName());

    assertThat(server(desired).getVolumeMounts().stream().map(VolumeMount::getName))
        .containsExactlyInAnyOrderElementsOf(Stream.concat(volumes, pvcTemplates).toList());
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyPathInTheContainerIsOnAMountedVolume(DesiredResourcesCase golden) throws IOException {
    var server = server(golden.desired());
    var mounts = server.getVolumeMounts().stream().map(VolumeMount::getMountPath).toList();
    var texts =
        Stream.of(
                server.getCommand().stream(),
                server.getStartupProbe().getExec().getCommand().stream(),
                server.getLivenessProbe().getExec().getCommand().stream(),
                server.getReadinessProbe().getExec().getCommand().stream(),
                server.getEnv().stream().map(EnvVar::getValue).filter(Objects::nonNull))
            .flatMap(s -> s)
            .flatMap(text -> Arrays.stream(text.split(" ")))
            .flatMap(word -> Pattern.compile("(?<![\\w/.])/[\\w/.]+").matcher(word).results())
            .map(found -> found.group())
            .filter(path -> !path.equals("/bin/bash"));

    assertThat(texts)
        .allSatisfy(
            path -> assertThat(mounts).anyMatch(m -> path.equals(m) || path.startsWith(m + "/")));
  }

  private static PodTemplateSpec template(DesiredResources desired) {
    return desired.voters().getSpec().getTemplate();
  }

  private static Container server(DesiredResources desired) {
    return template(desired).getSpec().getContainers().getFirst();
  }
}

package dev.quorate.operator;

import dev.quorate.model.job.JobImage;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.runtime.resource.BackupImageProvider;
import dev.quorate.runtime.write.ApiRejection;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the image for backup and restore pods. This is the configured image or, by default,
 * the operator's own, which is read from the operator's pod. The result is unknown until that read
 * succeeds.
 */
final class BackupImageResolver implements BackupImageProvider {
  private static final Logger LOG = LoggerFactory.getLogger(BackupImageResolver.class);
  private static final Duration LOOKUP_INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  /** The name of the operator's container in the shipped manifests. */
  private static final String OPERATOR_CONTAINER = "quorate";

  /** OpenShift gives each service account its own pull Secret for the internal registry. */
  private static final String OPENSHIFT_PULL_SECRET_INFIX = "-dockercfg-";

  private final String configured;
  private final Optional<String> podName;
  private final String namespace;
  private final KubernetesClient client;
  private final InstantSource clock;
  private JobImage operatorImage = JobImage.UNKNOWN;
  private Optional<String> failure = Optional.empty();
  private Instant nextLookupAt = Instant.MIN;

  /**
   * @param namespace the namespace of the operator's pod
   */
  BackupImageResolver(
      OperatorConfig config, String namespace, KubernetesClient client, InstantSource clock) {
    this.configured = config.images().backupImage();
    this.podName = config.lease().identity();
    this.namespace = namespace;
    this.client = client;
    this.clock = clock;
  }

  @Override
  public synchronized JobImage get() {
    if (!operatorImage.isKnown() && podName.isPresent() && clock.instant().isAfter(nextLookupAt)) {
      read(podName.get());
    }
    return configured.isEmpty()
        ? operatorImage
        : new JobImage(configured, operatorImage.pullSecrets());
  }

  @Override
  public synchronized Optional<String> readFailure() {
    return failure;
  }

  private void read(String name) {
    try {
      operatorImage = readOperatorImage(name);
      // Keep the failure, because a caller that has just received no image may still ask for the
      // reason.
      failure = failure.filter(_ -> operatorImage.isKnown());
      nextLookupAt = clock.instant().plus(LOOKUP_INTERVAL);
    } catch (KubernetesClientException e) {
      var cause = Optional.of(ApiRejection.message(e));
      if (!cause.equals(failure)) {
        LOG.warn("cannot read the operator's pod to determine the backup image: {}", cause.get());
      }
      failure = cause;
      nextLookupAt = clock.instant().plus(configured.isEmpty() ? RETRY_INTERVAL : LOOKUP_INTERVAL);
    }
  }

  private JobImage readOperatorImage(String name) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(name).get())
        .map(Pod::getSpec)
        .flatMap(podSpec ->
            findOperatorContainer(podSpec.getContainers())
                .map(container -> new JobImage(container.getImage(), pullSecrets(podSpec))))
        .orElse(JobImage.UNKNOWN);
  }

  private static List<String> pullSecrets(PodSpec podSpec) {
    return podSpec.getImagePullSecrets().stream()
        .map(LocalObjectReference::getName)
        .filter(secret -> !secret.contains(OPENSHIFT_PULL_SECRET_INFIX))
        .toList();
  }

  /**
   * Injected sidecars can come before or after the operator's container. If there is only one
   * container, its name does not matter.
   */
  private static Optional<Container> findOperatorContainer(List<Container> containers) {
    return containers.stream()
        .filter(
            container -> containers.size() == 1 || OPERATOR_CONTAINER.equals(container.getName()))
        .findFirst();
  }
}

package dev.quorate;

import dev.quorate.model.JobImage;
import dev.quorate.resource.ImageSource;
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
 * The image that takes and restores backups: the operator's own, unless another one is configured.
 * Empty while nobody knows it.
 */
final class BackupImage implements ImageSource {
  private static final Logger LOG = LoggerFactory.getLogger(BackupImage.class);
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

  /** As the manifests name the container that runs the operator. */
  private static final String CONTAINER = "quorate";

  /** OpenShift gives each service account one of its own for the cluster's registry. */
  private static final String OF_SERVICE_ACCOUNT = "-dockercfg-";

  private final String configured;
  private final Optional<String> pod;
  private final String namespace;
  private final KubernetesClient client;
  private final InstantSource clock;
  private JobImage found = JobImage.UNKNOWN;
  private Optional<String> failure = Optional.empty();
  private Instant next = Instant.MIN;

  /**
   * @param namespace of the operator's pod
   */
  BackupImage(
      OperatorConfig config, String namespace, KubernetesClient client, InstantSource clock) {
    this.configured = config.images().backups();
    this.pod = config.lease().identity();
    this.namespace = namespace;
    this.client = client;
    this.clock = clock;
  }

  @Override
  public synchronized JobImage get() {
    if (!found.isKnown() && pod.isPresent() && clock.instant().isAfter(next)) {
      read(pod.get());
    }
    return configured.isEmpty() ? found : new JobImage(configured, found.pullSecrets());
  }

  @Override
  public synchronized Optional<String> readFailure() {
    return failure;
  }

  private void read(String name) {
    try {
      found = ownImage(name);
      // A caller that has just got no image may still ask why.
      failure = failure.filter(_ -> found.isKnown());
      next = clock.instant().plus(BETWEEN_QUESTIONS);
    } catch (KubernetesClientException e) {
      var cause = Optional.of(String.valueOf(e.getMessage()));
      if (!cause.equals(failure)) {
        LOG.warn("cannot read the operator's pod to determine the backup image: {}", cause.get());
      }
      failure = cause;
      next = clock.instant().plus(configured.isEmpty() ? AFTER_FAILURE : BETWEEN_QUESTIONS);
    }
  }

  private JobImage ownImage(String name) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(name).get())
        .map(Pod::getSpec)
        .flatMap(own ->
            program(own.getContainers())
                .map(program -> new JobImage(program.getImage(), pullSecrets(own))))
        .orElse(JobImage.UNKNOWN);
  }

  private static List<String> pullSecrets(PodSpec own) {
    return own.getImagePullSecrets().stream()
        .map(LocalObjectReference::getName)
        .filter(secret -> !secret.contains(OF_SERVICE_ACCOUNT))
        .toList();
  }

  /** Injectors put theirs before or behind it; where it is alone, it may have any name. */
  private static Optional<Container> program(List<Container> containers) {
    return containers.stream()
        .filter(container -> containers.size() == 1 || CONTAINER.equals(container.getName()))
        .findFirst();
  }
}

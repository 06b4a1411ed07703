package dev.quorate.facts;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The pod at the address of a client. ZooKeeper does not tell who has logged in on a connection;
 * the Secrets of a pod tell who it can be.
 *
 * @param name as {@code namespace/name}
 * @param users the names of the {@code ZookeeperUser}s whose Secrets it has
 * @param started when its node started it; before that, a different pod may have had the address
 * @param hostNetwork whether the address is its node's, so that the client may be any process there
 */
public record ClientPod(String name, List<String> users, Instant started, boolean hostNetwork) {

  /** Whether it still uses its address. */
  public static boolean isAtItsAddress(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() == null
        && "Running".equals(pod.getStatus().getPhase());
  }

  /**
   * @param users of its namespace, by the names of their Secrets
   */
  public static ClientPod of(Pod pod, Map<String, String> users) {
    var secrets =
        Stream.concat(
            pod.getSpec().getVolumes().stream().flatMap(ClientPod::secrets),
            pod.getSpec().getContainers().stream().flatMap(ClientPod::secrets));
    return new ClientPod(
        pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName(),
        secrets
            .filter(Objects::nonNull)
            .map(users::get)
            .filter(Objects::nonNull)
            .distinct()
            .sorted()
            .toList(),
        Instant.parse(
            Objects.requireNonNullElse(
                pod.getStatus().getStartTime(), pod.getMetadata().getCreationTimestamp())),
        Boolean.TRUE.equals(pod.getSpec().getHostNetwork()));
  }

  private static Stream<String> secrets(Volume volume) {
    return Stream.concat(
        Stream.ofNullable(volume.getSecret()).map(secret -> secret.getSecretName()),
        Stream.ofNullable(volume.getProjected())
            .flatMap(projected -> projected.getSources().stream())
            .flatMap(source -> Stream.ofNullable(source.getSecret()))
            .map(secret -> secret.getName()));
  }

  private static Stream<String> secrets(Container container) {
    return Stream.concat(
        container.getEnvFrom().stream()
            .flatMap(source -> Stream.ofNullable(source.getSecretRef()))
            .map(secret -> secret.getName()),
        container.getEnv().stream()
            .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
            .flatMap(source -> Stream.ofNullable(source.getSecretKeyRef()))
            .map(secret -> secret.getName()));
  }
}

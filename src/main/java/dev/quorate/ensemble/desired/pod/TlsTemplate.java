package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.ResourceNames;
import dev.quorate.model.ServerPort;
import dev.quorate.model.Topology;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * Extends the members' pod template while TLS is enabled, with the certificate volume and the TLS
 * client port.
 */
final class TlsTemplate {
  private static final String VOLUME = "quorate-tls";
  static final String MOUNT_PATH = "/quorate/tls";

  /** No member mounts the operator's private key or a CA key. */
  private static final List<String> MOUNTED_KEYS =
      List.of(ResourceKeys.MEMBER_PEM, ResourceKeys.MEMBERS_CA, ResourceKeys.CLIENTS_CA);

  private TlsTemplate() {}

  static PodTemplateSpec applyTo(PodTemplateSpec template, Ensemble ensemble, Topology topology) {
    if (!topology.tls().servesTls()) {
      return template;
    }
    return new PodTemplateSpecBuilder(
            TlsConfig.isMetricsTlsOnly(ensemble, topology.tls())
                ? withEncryptedMetrics(template)
                : template)
        .editMetadata()
        .addToAnnotations(Labels.TLS, topology.tls().text())
        .endMetadata()
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addNewPort()
        .withName(ServerPort.TLS_CLIENT.name())
        .withContainerPort(ServerPort.TLS_CLIENT.number())
        .withProtocol(ServerPort.PROTOCOL)
        .endPort()
        .addNewEnv()
        .withName("QUORATE_TLS_DIR")
        .withValue(MOUNT_PATH)
        .endEnv()
        .addToVolumeMounts(mount())
        .endContainer()
        .addToVolumes(volume(ensemble.names(), topology.security().hasServerCertificate()))
        .endSpec()
        .build();
  }

  private static PodTemplateSpec withEncryptedMetrics(PodTemplateSpec template) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .editMatchingPort(port -> port.getContainerPort() == ServerPort.METRICS)
        .withName(ServerPort.TLS_METRICS.name())
        .endPort()
        .endContainer()
        .endSpec()
        .build();
  }

  static VolumeMount mount() {
    return new VolumeMountBuilder().withName(VOLUME).withMountPath(MOUNT_PATH).build();
  }

  /**
   * Returns the volume with the certificates.
   *
   * @param serverCertificate whether members present a separate certificate to clients
   */
  static Volume volume(ResourceNames resourceNames, boolean serverCertificate) {
    return new VolumeBuilder()
        .withName(VOLUME)
        .withNewSecret()
        .withSecretName(resourceNames.tlsSecret())
        .withItems(items(serverCertificate))
        .endSecret()
        .build();
  }

  private static List<KeyToPath> items(boolean serverCertificate) {
    return Stream.concat(
            MOUNTED_KEYS.stream(),
            serverCertificate ? Stream.of(ResourceKeys.SERVER_PEM) : Stream.empty())
        .map(MemberVolumes::keyAsFile)
        .toList();
  }
}

package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;

/**
 * Extends the members' pod template while TLS is enabled, with the certificate volume and, for
 * clients, the TLS port.
 */
public final class TlsTemplate {
  private static final String VOLUME = "quorate-tls";
  public static final String MOUNT_PATH = "/quorate/tls";

  /** No member mounts the operator's private key or a CA key. */
  private static final List<String> MOUNTED_KEYS =
      List.of(ResourceKeys.MEMBER_PEM, ResourceKeys.MEMBERS_CA, ResourceKeys.CLIENTS_CA);

  private TlsTemplate() {}

  static PodTemplateSpec applyTo(PodTemplateSpec template, Ensemble ensemble, Topology topology) {
    if (!topology.tls().usesTls()) {
      return template;
    }
    var forClients =
        switch (topology.clientTls()) {
          case NONE -> annotate(template, ClientTls.NONE);
          case OPEN -> withClientPort(template);
          case CLOSING -> withSessionCount(withClientPort(annotate(template, ClientTls.CLOSING)));
        };
    return new PodTemplateSpecBuilder(
            TlsConfig.isMetricsTlsOnly(ensemble, topology.tls())
                ? withEncryptedMetrics(forClients)
                : forClients)
        .editMetadata()
        .addToAnnotations(Labels.TLS, topology.tls().text())
        .endMetadata()
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addToEnv(PodParts.envVar("QUORATE_TLS_DIR", MOUNT_PATH))
        .addToVolumeMounts(mount())
        .endContainer()
        .addToVolumes(
            volume(ensemble.names(), topology.security().has(Security.Flag.SERVER_CERTIFICATE)))
        .endSpec()
        .build();
  }

  private static PodTemplateSpec annotate(PodTemplateSpec template, ClientTls clientTls) {
    return new PodTemplateSpecBuilder(template)
        .editMetadata()
        .addToAnnotations(Labels.CLIENT_TLS, clientTls.text())
        .endMetadata()
        .build();
  }

  private static PodTemplateSpec withClientPort(PodTemplateSpec template) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addToPorts(ServerContainer.port(ServerPort.TLS_CLIENT))
        .endContainer()
        .endSpec()
        .build();
  }

  private static PodTemplateSpec withSessionCount(PodTemplateSpec template) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addToEnv(PodParts.envVar("QUORATE_COUNT_TLS_SESSIONS", "true"))
        .endContainer()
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

  public static VolumeMount mount() {
    return PodParts.mount(VOLUME, MOUNT_PATH);
  }

  /**
   * Returns the volume with the certificates.
   *
   * @param serverCertificate whether members present a separate certificate to clients
   */
  public static Volume volume(ResourceNames resourceNames, boolean serverCertificate) {
    var keys = new ArrayList<>(MOUNTED_KEYS);
    if (serverCertificate) {
      keys.add(ResourceKeys.SERVER_PEM);
    }
    return PodParts.secretVolume(VOLUME, resourceNames.tlsSecret(), keys);
  }
}

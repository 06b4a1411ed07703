package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Extends the members' pod template for SASL, for additional CAs, and for the credentials and the
 * TLS port of an adopted ensemble.
 */
public final class AuthTemplate {
  public static final String CREDENTIALS_PATH = "/quorate/credentials";
  private static final String CREDENTIALS_VOLUME = "quorate-credentials";
  private static final String USERS_PATH = "/quorate/sasl-users";
  private static final String USERS_VOLUME = "quorate-sasl-users";

  /** Stands for the CAs that the spec no longer names, while TLS is being disabled. */
  private static final String REVISION_OF_REMOVED_CLIENT_CAS = "kept";

  private AuthTemplate() {}

  /** Returns whether new pods mount the Secret with the copies of the user's credentials. */
  public static boolean mountsCredentials(Ensemble ensemble, Topology topology) {
    return !ensemble.auth().sourceSecrets().isEmpty()
        || usesPreviousCredentials(topology)
        || topology.security().has(Security.Flag.KEEPS_CLIENT_CAS);
  }

  public static boolean usesPreviousCredentials(Topology topology) {
    return topology.auth().trustsPreviousCa() || topology.auth().acceptsPreviousLogin();
  }

  static PodTemplateSpec applyTo(PodTemplateSpec template, Ensemble ensemble, Topology topology) {
    var variables = variables(ensemble, topology);
    var volumes = new ArrayList<Volume>();
    var mounts = new ArrayList<VolumeMount>();
    if (topology.auth().servesSasl()) {
      variables.put("QUORATE_SASL_USERS_DIR", USERS_PATH);
      volumes.add(
          PodParts.secretVolume(USERS_VOLUME, ensemble.names().saslUsersSecret(), List.of()));
      mounts.add(PodParts.mount(USERS_VOLUME, USERS_PATH));
    }
    if (mountsCredentials(ensemble, topology)) {
      variables.put("QUORATE_CREDENTIALS_DIR", CREDENTIALS_PATH);
      volumes.add(credentialsVolume(ensemble.names()));
      mounts.add(credentialsMount());
    }
    if (variables.isEmpty()) {
      return template;
    }
    return new PodTemplateSpecBuilder(template)
        .editMetadata()
        .addToAnnotations(topology.auth().toAnnotations())
        .endMetadata()
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addAllToEnv(
            variables.entrySet().stream()
                .map(entry -> PodParts.envVar(entry.getKey(), entry.getValue()))
                .toList())
        .addAllToVolumeMounts(mounts)
        .endContainer()
        .addAllToVolumes(volumes)
        .endSpec()
        .build();
  }

  private static SortedMap<String, String> variables(Ensemble ensemble, Topology topology) {
    var variables = new TreeMap<String, String>();
    if (topology.auth().trustsPreviousCa()) {
      variables.put("QUORATE_PREVIOUS_CERTIFICATE", topology.auth().certificate().name());
    }
    clientCaRevision(ensemble, topology)
        .ifPresent(revision -> variables.put("QUORATE_CLIENT_CAS", revision));
    ensemble.auth().previousTlsPort().stream()
        .filter(port -> port != ServerLine.TLS_CLIENT_PORT)
        .forEach(port -> variables.put("QUORATE_SECOND_TLS_PORT", Integer.toString(port)));
    return variables;
  }

  /**
   * Identifies the additional client CAs that members trust; empty if there are none. The start
   * script only tests whether there is a value, and then loads all CAs of the credentials Secret.
   * The value is part of the pod's revision, so a different one restarts the members.
   */
  private static Optional<String> clientCaRevision(Ensemble ensemble, Topology topology) {
    var secrets = ensemble.auth().clientCaSecrets();
    if (!secrets.isEmpty()) {
      return Optional.of(String.join(",", secrets));
    }
    return topology.security().has(Security.Flag.KEEPS_CLIENT_CAS)
        ? Optional.of(REVISION_OF_REMOVED_CLIENT_CAS)
        : Optional.empty();
  }

  public static Volume credentialsVolume(ResourceNames resourceNames) {
    return PodParts.secretVolume(CREDENTIALS_VOLUME, resourceNames.credentialsSecret(), List.of());
  }

  public static VolumeMount credentialsMount() {
    return PodParts.mount(CREDENTIALS_VOLUME, CREDENTIALS_PATH);
  }
}

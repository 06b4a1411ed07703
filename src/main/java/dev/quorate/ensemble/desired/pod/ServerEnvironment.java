package dev.quorate.ensemble.desired.pod;

import static dev.quorate.ensemble.desired.object.PodParts.envVar;

import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the environment variables of the ZooKeeper container, which configure the start script and
 * the image's own scripts.
 */
final class ServerEnvironment {
  /**
   * Allows a member to start with the initial server list and an empty database. It does not enter
   * the revision hash.
   */
  static final String BOOTSTRAP = "QUORATE_BOOTSTRAP";

  private ServerEnvironment() {}

  static List<EnvVar> of(Ensemble ensemble, Role role, boolean bootstrap) {
    var env = new ArrayList<EnvVar>();
    env.add(fieldRefEnvVar("POD_NAME", "metadata.name"));
    env.add(fieldRefEnvVar("POD_IP", "status.podIP"));
    env.add(
        envVar(
            "QUORATE_ID_OFFSET",
            Integer.toString(ensemble.names().serverIdMapping().firstId(role))));
    env.add(envVar("QUORATE_DOMAIN", ensemble.names().membersDomain()));
    env.add(envVar("QUORATE_CLIENT_PORT", Integer.toString(ServerLine.CLIENT_PORT)));
    env.add(envVar("QUORATE_DATA_DIR", MemberMount.DATA.path()));
    if (ensemble.storage().hasLogVolume()) {
      env.add(envVar("QUORATE_DATA_LOG_DIR", MemberMount.DATALOG.path()));
    }
    env.add(envVar("QUORATE_CONFIG_DIR", MemberMount.CONFIG.path()));
    env.add(envVar("QUORATE_MEMBERSHIP_DIR", MemberMount.MEMBERSHIP.path()));
    env.add(envVar("QUORATE_SUPERUSER_DIR", MemberMount.SUPERUSER.path()));
    env.add(envVar("QUORATE_RUN_DIR", MemberMount.TMP.path()));
    env.add(envVar("ZOO_LOG_DIR", MemberMount.LOGS.path()));
    env.add(envVar("JMXDISABLE", "true"));
    env.add(envVar(ResourceKeys.HEAP_VARIABLE, Integer.toString(ensemble.jvm().heapMebibytes())));
    env.add(envVar("SERVER_JVMFLAGS", JvmFlags.of(ensemble)));
    if (role == Role.VOTER && ensemble.names().origin().isAdoptedStatefulSet()) {
      env.add(envVar("QUORATE_ADOPTED", "true"));
    }
    if (bootstrap) {
      env.add(envVar(BOOTSTRAP, "true"));
    }
    return env;
  }

  /**
   * Adds the variables that do not enter the revision hash. {@code ZOOCFGDIR} points a user's
   * {@code zkServer.sh} and {@code zkCli.sh} at the folder that {@code tools.sh} prepares.
   */
  static PodTemplateSpec withUnhashedVariables(PodTemplateSpec template) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addToEnv(envVar("ZOOCFGDIR", MemberMount.TMP.path() + "/quorate-tools"))
        .addToEnv(
            fieldRefEnvVar(
                "QUORATE_HISTORY", "metadata.annotations['%s']".formatted(Labels.HISTORY)))
        .endContainer()
        .endSpec()
        .build();
  }

  private static EnvVar fieldRefEnvVar(String name, String path) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withFieldRef(PodParts.fieldRef(path))
        .endValueFrom()
        .build();
  }
}

package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the membership ConfigMap that a member reads before it starts. It lists the servers to
 * contact and lets the member decide whether it may use the data on its volume. It always includes
 * every committed member.
 */
final class MembershipConfigMap {
  private MembershipConfigMap() {}

  static ConfigMap of(Ensemble ensemble, Topology topology) {
    var data = new TreeMap<>(topology.data().memberRecords().toData());
    data.put(RecordKeys.CLUSTER_UID, ensemble.owner().uid());
    data.put(RecordKeys.FORMED, Boolean.toString(topology.formed()));
    data.put(RecordKeys.SERVERS, new QuorumConfig(0, topology.servers()).renderForJoiners());
    data.put(RecordKeys.VERSION, ensemble.version().toString());
    data.put(RecordKeys.CONNECTION_LIMITS, connectionLimits(ensemble));
    topology
        .data()
        .previousVersion()
        .ifPresent(version -> data.put(RecordKeys.PREVIOUS_VERSION, version.toString()));
    topology
        .data()
        .lastRunningVersion()
        .ifPresent(version -> data.put(RecordKeys.RAN, version.toString()));
    topology.data().history().ifPresent(marker -> data.put(RecordKeys.HISTORY, marker));
    if (topology.data().awaitsSecondVoter()) {
      data.put(RecordKeys.AWAITS_SECOND_VOTER, "true");
    }
    if (topology.data().needsEmptyConfirmation()) {
      data.put(RecordKeys.CONFIRM_EMPTY, "true");
    }
    if (topology.accessRules() != AccessRulesStage.NONE) {
      data.put(RecordKeys.ACCESS_RULES, topology.accessRules().text());
    }
    if (topology.security().has(Security.Flag.ADMIN_ON_LOOPBACK)) {
      data.put(RecordKeys.ADMIN_ADDRESS, AdminServerAddress.LOOPBACK);
    }
    if (ensemble
        .tls()
        .map(tlsSettings -> tlsSettings.required() && !tlsSettings.forceRejectPlaintext())
        .orElse(topology.clientTls() == ClientTls.CLOSING)) {
      data.put(RecordKeys.COUNT_PLAINTEXT, "true");
    }
    if (ensemble.pod().securityContext().filter(PodSecurityDefaults::isUserAssigned).isPresent()) {
      data.put(RecordKeys.POD_USERS, PodSecurityDefaults.ASSIGNED);
    }
    return new ConfigMapBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().membershipConfigMap()))
        .withData(data)
        .build();
  }

  /** A limit that is not set is listed as 0, so that its removal reaches full members too. */
  private static String connectionLimits(Ensemble ensemble) {
    return Stream.of("maxClientCnxns", "maxCnxns")
        .map(key -> key + "=" + ensemble.config().getOrDefault(key, "0") + "\n")
        .collect(Collectors.joining());
  }
}

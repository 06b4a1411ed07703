package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses the membership ConfigMap, in which the operator records the ensemble's server lines. A
 * single invalid line makes the whole membership unknown, which blocks every step that depends on
 * it (invariant I2).
 */
final class MembershipReader {
  private MembershipReader() {}

  static Probed<Optional<RecordedMembership>> read(Optional<ConfigMap> configMap) {
    if (configMap.isEmpty()) {
      return Probed.known(Optional.empty());
    }
    Map<String, String> data =
        configMap.get().getData() == null ? Map.of() : configMap.get().getData();
    List<ServerLine> servers = new ArrayList<>();
    for (String line :
        data.getOrDefault(RecordKeys.SERVERS, "").lines().filter(l -> !l.isBlank()).toList()) {
      var server = ServerLine.parse(line);
      if (server.isEmpty()) {
        return Probed.unknown("invalid server entry: " + line);
      }
      servers.add(server.get());
    }
    return Probed.known(
        Optional.of(
            new RecordedMembership(
                servers,
                Boolean.parseBoolean(data.getOrDefault(RecordKeys.FORMED, "")),
                Optional.ofNullable(data.get(RecordKeys.HISTORY)),
                Boolean.parseBoolean(data.getOrDefault(RecordKeys.AWAITS_SECOND_VOTER, "")),
                AdminServerAddress.LOOPBACK.equals(data.get(RecordKeys.ADMIN_ADDRESS)),
                ZooKeeperVersion.parse(data.getOrDefault(RecordKeys.VERSION, ""))
                    .orElse(RecordedMembership.FALLBACK_VERSION),
                ZooKeeperVersion.parse(data.getOrDefault(RecordKeys.PREVIOUS_VERSION, "")),
                ZooKeeperVersion.parse(data.getOrDefault(RecordKeys.RAN, "")),
                PodSecurityDefaults.ASSIGNED.equals(data.get(RecordKeys.POD_USERS)),
                MemberRecords.parse(data),
                AccessRulesStage.parse(data.get(RecordKeys.ACCESS_RULES)))));
  }
}

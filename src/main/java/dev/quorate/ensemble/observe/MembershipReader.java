package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.AdminServerAddress;
import dev.quorate.model.MemberRecords;
import dev.quorate.model.PodSecurityDefaults;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.ServerLine;
import dev.quorate.model.ZooKeeperVersion;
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
        data.getOrDefault(ResourceKeys.SERVERS, "").lines().filter(l -> !l.isBlank()).toList()) {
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
                Boolean.parseBoolean(data.getOrDefault(ResourceKeys.FORMED, "")),
                Optional.ofNullable(data.get(ResourceKeys.HISTORY)),
                AdminServerAddress.LOOPBACK.equals(data.get(ResourceKeys.ADMIN_ADDRESS)),
                ZooKeeperVersion.parse(data.getOrDefault(ResourceKeys.VERSION, ""))
                    .orElse(RecordedMembership.FALLBACK_VERSION),
                ZooKeeperVersion.parse(data.getOrDefault(ResourceKeys.LAST_RUNNING_VERSION, "")),
                PodSecurityDefaults.ASSIGNED.equals(data.get(PodSecurityDefaults.MEMBERSHIP_KEY)),
                MemberRecords.parse(data))));
  }
}

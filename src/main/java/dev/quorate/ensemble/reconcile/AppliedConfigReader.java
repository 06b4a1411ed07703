package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.observe.LiveObjects;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.CrashCause;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.state.health.PinnedVersion;
import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.AppliedConfig.Settings;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.RecordLimit;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the ZooKeeper settings that an ensemble's pods and pod templates currently have, so that
 * validation can compare them with the spec.
 *
 * @param configMaps looks up a ConfigMap by its name
 */
record AppliedConfigReader(
    ResourceNames resourceNames, Function<String, Optional<ConfigMap>> configMaps) {
  private static final Set<CrashCause> UNREADABLE_DATA =
      Set.of(CrashCause.BAD_DATA, CrashCause.NODE_TOO_LARGE);

  private static final Pattern JUTE_MAX_BUFFER =
      Pattern.compile("-D" + Pattern.quote(RecordLimit.REQUEST_KEY) + "=([0-9]{1,10})(?!\\S)");

  static AppliedConfigReader of(ResourceNames resourceNames, LiveObjects objects) {
    return new AppliedConfigReader(
        resourceNames, name -> objects.get("ConfigMap", name).map(ConfigMap.class::cast));
  }

  AppliedConfig read(ObservedState state) {
    var pinnedVersion = new PinnedVersion(state, resourceNames).find();
    if (pinnedVersion.isEmpty()
        || !FormationState.of(state).isFormed()
        || isDownWithUnreadableData(state)) {
      return AppliedConfig.NONE;
    }
    var podSettings =
        state.members().values().stream().map(member -> readPod(member, pinnedVersion.get()));
    var templateSettings =
        state.statefulSets().values().stream()
            .flatMap(set -> set.template().stream())
            .map(
                template -> readTemplate(template, template.version().orElse(pinnedVersion.get())));
    return new AppliedConfig(
        Stream.concat(podSettings, templateSettings).flatMap(Optional::stream).distinct().toList(),
        state.pods().count());
  }

  /** The applied settings may be the reason why the data cannot be read. */
  private static boolean isDownWithUnreadableData(ObservedState state) {
    return state.members().values().stream().allMatch(member -> member.serving().isEmpty())
        && state
            .pods()
            .flatMap(pod -> pod.unrecoveredExit().stream())
            .flatMap(exit -> CrashCause.of(exit.message()).stream())
            .anyMatch(UNREADABLE_DATA::contains);
  }

  private Optional<Settings> readPod(ObservedMember member, ZooKeeperVersion pinnedVersion) {
    var version =
        member
            .serving()
            .flatMap(s -> ZooKeeperVersion.parse(s.version()))
            .or(() -> member.pod().flatMap(pod -> pod.settings().version()))
            .orElse(pinnedVersion);
    return member
        .pod()
        .flatMap(
            pod -> settings(pod.settings().configMap(), pod.limits().juteMaxBuffer(), version));
  }

  private Optional<Settings> readTemplate(ObservedPodTemplate template, ZooKeeperVersion version) {
    var juteMaxBuffer =
        Stream.ofNullable(template.pod().getSpec())
            .flatMap(spec -> spec.getContainers().stream())
            .filter(container -> ResourceKeys.SERVER_CONTAINER.equals(container.getName()))
            .flatMap(container -> container.getEnv().stream())
            .flatMap(variable -> Stream.ofNullable(variable.getValue()))
            .flatMap(value -> JUTE_MAX_BUFFER.matcher(value).results())
            .mapToLong(found -> Long.parseLong(found.group(1)))
            .findFirst();
    return settings(ObservedPodTemplate.configMapName(template.pod()), juteMaxBuffer, version);
  }

  /** Empty for a pod that this operator has not configured, as during an adoption. */
  private Optional<Settings> settings(
      Optional<String> configMap, OptionalLong juteMaxBuffer, ZooKeeperVersion version) {
    return configMap
        .filter(name -> name.startsWith(resourceNames.revisionConfigMapPrefix()))
        .flatMap(configMaps)
        .map(ConfigMap::getData)
        .map(files -> files.get(ResourceKeys.ZOO_CFG))
        .map(zooCfg -> new Settings(parseSettings(zooCfg, juteMaxBuffer), version));
  }

  /** The operator writes one key=value pair per line, and the relevant values need no escaping. */
  private static Map<String, String> parseSettings(String zooCfg, OptionalLong juteMaxBuffer) {
    Map<String, String> keys = new HashMap<>();
    zooCfg
        .lines()
        .map(line -> line.split("=", 2))
        .filter(entry -> entry.length == 2)
        .forEach(entry -> keys.put(entry[0], entry[1]));
    juteMaxBuffer.ifPresent(limit -> keys.put(RecordLimit.REQUEST_KEY, Long.toString(limit)));
    return keys;
  }
}

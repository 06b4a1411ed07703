package dev.quorate.reconcile;

import dev.quorate.desired.config.ConfigFiles;
import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.SetTemplate;
import dev.quorate.health.CrashCause;
import dev.quorate.health.Formation;
import dev.quorate.model.Keys;
import dev.quorate.model.Names;
import dev.quorate.model.RecordLimit;
import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.observe.LiveObjects;
import dev.quorate.validation.subject.AppliedConfig;
import dev.quorate.validation.subject.AppliedConfig.Settings;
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
 * Reads the settings that an ensemble's pods and pod templates have.
 *
 * @param configMaps looks up a ConfigMap by its name
 */
record AppliedConfigReader(Names names, Function<String, Optional<ConfigMap>> configMaps) {
  private static final Set<CrashCause> UNREADABLE_DATA =
      Set.of(CrashCause.BAD_DATA, CrashCause.NODE_TOO_LARGE);

  private static final Pattern REQUEST_LIMIT =
      Pattern.compile("-D" + Pattern.quote(RecordLimit.REQUEST_KEY) + "=([0-9]{1,10})(?!\\S)");

  static AppliedConfigReader of(Names names, LiveObjects objects) {
    return new AppliedConfigReader(
        names, name -> objects.get("ConfigMap", name).map(ConfigMap.class::cast));
  }

  AppliedConfig read(ObservedState state) {
    var kept = state.keptVersion(names);
    if (kept.isEmpty() || !Formation.of(state).isFormed() || isDownOnItsData(state)) {
      return AppliedConfig.NONE;
    }
    var ofPods = state.members().values().stream().map(member -> ofPod(member, kept.get()));
    var ofTemplates =
        state.sets().values().stream()
            .flatMap(set -> set.template().stream())
            .map(template -> ofTemplate(template, kept.get()));
    return new AppliedConfig(
        Stream.concat(ofPods, ofTemplates).flatMap(Optional::stream).distinct().toList(),
        state.pods().count());
  }

  /** The applied settings may be the very ones that the data cannot be read with. */
  private static boolean isDownOnItsData(ObservedState state) {
    return state.members().values().stream().allMatch(member -> member.serving().isEmpty())
        && state
            .pods()
            .flatMap(pod -> pod.crash().stream())
            .flatMap(exit -> CrashCause.of(exit.message()).stream())
            .anyMatch(UNREADABLE_DATA::contains);
  }

  private Optional<Settings> ofPod(ObservedMember member, ZooKeeperVersion kept) {
    var version = member.serving().flatMap(s -> ZooKeeperVersion.parse(s.version())).orElse(kept);
    return member.pod().flatMap(pod -> settings(pod.configMap(), pod.requestLimit(), version));
  }

  private Optional<Settings> ofTemplate(SetTemplate template, ZooKeeperVersion version) {
    var requestLimit =
        Stream.ofNullable(template.pod().getSpec())
            .flatMap(spec -> spec.getContainers().stream())
            .filter(container -> Keys.SERVER_CONTAINER.equals(container.getName()))
            .flatMap(container -> container.getEnv().stream())
            .flatMap(variable -> Stream.ofNullable(variable.getValue()))
            .flatMap(value -> REQUEST_LIMIT.matcher(value).results())
            .mapToLong(found -> Long.parseLong(found.group(1)))
            .findFirst();
    return settings(SetTemplate.configuration(template.pod()), requestLimit, version);
  }

  /** Empty for a pod that this operator has not configured, as during an adoption. */
  private Optional<Settings> settings(
      Optional<String> configMap, OptionalLong requestLimit, ZooKeeperVersion version) {
    return configMap
        .filter(name -> name.startsWith(names.configPrefix()))
        .flatMap(configMaps)
        .map(ConfigMap::getData)
        .map(files -> files.get(ConfigFiles.ZOO_CFG))
        .map(zooCfg -> new Settings(keys(zooCfg, requestLimit), version));
  }

  /** The operator writes one key=value on each line, and the values that matter need no escapes. */
  private static Map<String, String> keys(String zooCfg, OptionalLong requestLimit) {
    Map<String, String> keys = new HashMap<>();
    zooCfg
        .lines()
        .map(line -> line.split("=", 2))
        .filter(entry -> entry.length == 2)
        .forEach(entry -> keys.put(entry[0], entry[1]));
    requestLimit.ifPresent(limit -> keys.put(RecordLimit.REQUEST_KEY, Long.toString(limit)));
    return keys;
  }
}

package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.AdoptSpec;
import dev.quorate.api.MigrationSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the fields for taking over an existing ensemble, in place (adoption) or by replacing
 * its servers (migration): {@code spec.adopt}, {@code spec.migrateFrom} and {@code
 * spec.firstServerId}.
 */
public final class OriginRules {
  private static final String SERVERS = "spec.migrateFrom.servers";
  private static final String FIRST_ID = "spec.firstServerId";
  static final String RUN_ADOPT_CHECK = "run kubectl zk adopt check to get the correct value";
  private static final String SET_AFTER_MIGRATION =
      "remove this field until the migration has finished and you have removed spec.migrateFrom";
  private static final Pattern SERVICE_NAME = Pattern.compile("[a-z]([-a-z0-9]{0,61}[a-z0-9])?");
  private static final Pattern SUB_PATH = Pattern.compile("\\w[\\w.-]*(/\\w[\\w.-]*)*");

  /**
   * With fewer voters, stopping a server before it is removed from the configuration would lose the
   * quorum.
   */
  public static final int MIN_VOTERS_TO_MIGRATE = 3;

  private OriginRules() {}

  /** Returns the default mapping if {@code spec.firstServerId} is absent or out of range. */
  public static ServerIdMapping serverIdMapping(ZookeeperClusterSpec spec) {
    Integer first = spec.firstServerId();
    return first == null || first < 0 || first > ServerIdMapping.MAX_FIRST_VOTER_ID
        ? ServerIdMapping.DEFAULT
        : new ServerIdMapping(first);
  }

  /** Returns the values without surrounding whitespace. */
  public static Stream<String> strippedValues(List<String> values) {
    return values == null ? Stream.empty() : values.stream().map(t -> t == null ? "" : t.strip());
  }

  public static boolean isServiceName(String name) {
    return SERVICE_NAME.matcher(name).matches();
  }

  /** Returns the sub-path without leading or trailing slashes. */
  public static Optional<String> subPath(AdoptSpec spec) {
    return Optional.ofNullable(spec.subPath())
        .map(path -> path.strip().replaceAll("^/+|/+$", ""))
        .filter(path -> !path.isEmpty());
  }

  /** Returns the server lines of the source and skips invalid ones. */
  public static List<ServerLine> parseServers(MigrationSpec spec) {
    return strippedValues(spec.servers()).flatMap(line -> ServerLine.parse(line).stream()).toList();
  }

  public static void checkAdoption(ValidationInput input, ValidationReport report) {
    var adopt = input.spec().adopt();
    if (adopt == null) {
      return;
    }
    subPath(adopt)
        .filter(path -> !SUB_PATH.matcher(path).matches())
        .ifPresent(path ->
            report.reject(
                "spec.adopt.subPath",
                MessageValues.quote(path) + " is not a valid directory path within a volume",
                "use a relative path such as data"));
    var resourceNames = new ResourceNames("", input.name(), "");
    strippedValues(adopt.services())
        .filter(name -> !isServiceName(name) || isManagedService(name, resourceNames))
        .forEach(name ->
            report.reject(
                "spec.adopt.services",
                MessageValues.quote(name)
                    + (isServiceName(name)
                        ? " is a Service that the operator already creates"
                        : " is not a valid Service name"),
                "remove this entry, or " + RUN_ADOPT_CHECK));
  }

  private static boolean isManagedService(String service, ResourceNames resourceNames) {
    return service.matches(
        Pattern.quote(resourceNames.cluster()) + "-(headless|client|observer-client|member-\\d)");
  }

  public static void checkSourceServers(ValidationInput input, ValidationReport report) {
    var migration = input.spec().migrateFrom();
    if (migration == null) {
      return;
    }
    var invalidLines =
        strippedValues(migration.servers()).filter(l -> ServerLine.parse(l).isEmpty()).toList();
    invalidLines.forEach(line ->
        report.reject(
            SERVERS,
            MessageValues.quote(line) + " is not a valid server line",
            "use the format server.1=host:2888:3888;2181"));
    var servers = parseServers(migration);
    long voters =
        servers.stream().filter(s -> s.role() == Role.VOTER).map(ServerLine::id).distinct().count();
    if (invalidLines.isEmpty() && (voters < MIN_VOTERS_TO_MIGRATE || voters != servers.size())) {
      report.reject(
          SERVERS,
          "must list at least %d voters, each with a unique server ID, and no observers"
              .formatted(MIN_VOTERS_TO_MIGRATE),
          RUN_ADOPT_CHECK);
    }
    int highest = servers.stream().mapToInt(server -> server.id().value()).max().orElse(-1);
    if (highest >= serverIdMapping(input.spec()).firstVoter()) {
      report.reject(
          FIRST_ID,
          ("the source ensemble has server.%d, and the IDs of the new members must be"
                  + " higher than all of its IDs")
              .formatted(highest),
          "use a value above " + highest);
    }
  }

  public static void checkMigrationConflicts(ValidationInput input, ValidationReport report) {
    var spec = input.spec();
    if (spec.migrateFrom() == null) {
      return;
    }
    if (spec.adopt() != null) {
      report.reject(
          "spec.migrateFrom",
          "cannot be combined with spec.adopt",
          "keep spec.adopt to take over the existing volumes, or keep spec.migrateFrom to"
              + " migrate to new members");
    }
    if (spec.tls() != null) {
      report.reject(
          "spec.tls",
          "cannot be set during a migration, because members connect to the servers in"
              + " spec.migrateFrom without TLS",
          SET_AFTER_MIGRATION);
    }
    if (spec.stopped()) {
      report.reject(
          "spec.stopped",
          "cannot be set during a migration, because the servers in spec.migrateFrom may"
              + " need the members for a quorum",
          SET_AFTER_MIGRATION);
    }
    if (spec.restoreFrom() != null) {
      report.reject(
          "spec.restoreFrom",
          "cannot be set during a migration, because the members would have different"
              + " data than the servers in spec.migrateFrom",
          SET_AFTER_MIGRATION);
    }
    if (spec.replicas() < MIN_VOTERS_TO_MIGRATE) {
      report.reject(
          "spec.replicas",
          "a migration requires at least %d voters".formatted(MIN_VOTERS_TO_MIGRATE),
          ("use %d, and scale down after the migration has finished and you have removed"
                  + " spec.migrateFrom")
              .formatted(MIN_VOTERS_TO_MIGRATE));
    }
  }
}

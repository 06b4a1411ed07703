package dev.quorate.ensemble.validation.context;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The operator's knowledge about ZooKeeper versions: the supported release series, the known
 * vulnerabilities and bugs, and the allowed upgrades and downgrades. It is read from {@code
 * versions.yaml}, so the component names are YAML keys.
 *
 * @param fallback the default version
 * @param blocked versions that the operator never runs, with the reason
 */
public record VersionTable(
    @JsonProperty("default") ZooKeeperVersion fallback,
    SortedMap<ZooKeeperVersion, String> blocked,
    List<ReleaseSeries> lines,
    List<Advisory> advisories,
    List<ChangedDefault> changedDefaults) {

  /**
   * A supported release series, such as 3.9.
   *
   * @param minimum the oldest version that a new ensemble may start with
   * @param newest the newest version that this table was written for
   * @param downgradeFrom the series from which a running ensemble may be downgraded to this one
   * @param upgradeAfter the only series from which a running ensemble may be upgraded to this one;
   *     null to allow every older series
   */
  public record ReleaseSeries(
      String line,
      String state,
      ZooKeeperVersion newest,
      ZooKeeperVersion minimum,
      List<String> downgradeFrom,
      String upgradeAfter) {}

  /**
   * A known vulnerability or bug. It affects a version if its series was fixed in a later version
   * or never.
   *
   * @param since the first affected version; null if the oldest known version is affected
   * @param prevented why it cannot affect members that this operator manages; null if it can
   * @param needs the zoo.cfg key that must be true for it to apply; null if there is no such
   *     condition
   */
  public record Advisory(
      String id,
      Kind kind,
      String about,
      ZooKeeperVersion since,
      List<ZooKeeperVersion> fixed,
      String prevented,
      String needs) {

    public boolean affects(ZooKeeperVersion version) {
      boolean introduced = since == null || version.compareTo(since) >= 0;
      return introduced && !isFixedIn(version);
    }

    /** Returns whether the advisory applies to members with these settings. */
    boolean appliesTo(Map<String, String> config) {
      return prevented == null && (needs == null || "true".equals(config.get(needs)));
    }

    /** Returns the fixed version in the same series, or else the newest of the fixed versions. */
    ZooKeeperVersion fixFor(ZooKeeperVersion version) {
      return fixInSameSeries(version).orElseGet(() -> Collections.max(fixed));
    }

    private Optional<ZooKeeperVersion> fixInSameSeries(ZooKeeperVersion version) {
      return fixed.stream()
          .filter(f -> f.releaseSeries().equals(version.releaseSeries()))
          .findFirst();
    }

    private boolean isFixedIn(ZooKeeperVersion version) {
      return fixInSameSeries(version)
          .map(f -> version.compareTo(f) >= 0)
          .orElseGet(() -> fixed.stream().allMatch(f -> version.compareTo(f) > 0));
    }
  }

  /** The kind of impact of an advisory. */
  public enum Kind {
    DATA_LOSS,
    AVAILABILITY,
    SECURITY
  }

  /** A ZooKeeper default that differs from the previous release series. */
  public record ChangedDefault(String line, String about) {}

  /** Returns the release series of a version, or empty if the series is not supported. */
  public Optional<ReleaseSeries> findSeries(ZooKeeperVersion version) {
    return lines.stream().filter(l -> l.line().equals(version.releaseSeries())).findFirst();
  }

  /**
   * Returns the default version if it belongs to the series, and otherwise the newest version of
   * the series.
   */
  public ZooKeeperVersion recommendedVersion(String line) {
    return lines.stream()
        .filter(l -> l.line().equals(line) && !fallback.releaseSeries().equals(line))
        .findFirst()
        .map(ReleaseSeries::newest)
        .orElse(fallback);
  }

  /**
   * Returns the advisories that affect members with this version and configuration.
   *
   * @param config the user's zoo.cfg settings
   */
  public List<OpenAdvisory> openAdvisories(ZooKeeperVersion version, Map<String, String> config) {
    return advisories.stream()
        .filter(advisory -> advisory.affects(version) && advisory.appliesTo(config))
        .map(advisory ->
            new OpenAdvisory(
                version,
                advisory.id(),
                advisory.about(),
                advisory.fixFor(version),
                !advisory.affects(fallback)))
        .toList();
  }

  /** Returns the supported series for a message, for example "3.8 and 3.9". */
  public String seriesNames() {
    String all = lines.stream().map(ReleaseSeries::line).collect(Collectors.joining(", "));
    return all.replaceFirst(", ([^,]*)$", " and $1");
  }
}

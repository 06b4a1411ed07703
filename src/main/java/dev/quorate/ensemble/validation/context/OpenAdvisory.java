package dev.quorate.ensemble.validation.context;

import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A known vulnerability or bug that affects members with a specific ZooKeeper version and
 * configuration.
 *
 * @param id a CVE or a ZooKeeper issue
 * @param description the possible impact
 * @param fixedVersion the version that fixes it
 * @param fixedInDefaultVersion whether the operator's default version has the fix; other advisories
 *     cause no warning, because no fixed version is available to all users
 */
public record OpenAdvisory(
    ZooKeeperVersion version,
    String id,
    String description,
    ZooKeeperVersion fixedVersion,
    boolean fixedInDefaultVersion) {

  /** Returns the description and the ID for use in a message. */
  public String summary() {
    return description + " (" + id + ")";
  }

  /**
   * Returns the warning texts by affected version. Only advisories that the default version fixes
   * are included.
   */
  public static Map<ZooKeeperVersion, List<String>> warningsByVersion(
      List<OpenAdvisory> advisories) {
    return advisories.stream()
        .filter(OpenAdvisory::fixedInDefaultVersion)
        .collect(
            Collectors.groupingBy(
                OpenAdvisory::version,
                Collectors.mapping(OpenAdvisory::summary, Collectors.toUnmodifiableList())));
  }
}

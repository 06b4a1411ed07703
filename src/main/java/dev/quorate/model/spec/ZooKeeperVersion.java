package dev.quorate.model.spec;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A ZooKeeper version, for example {@code 3.9.6}, which belongs to the release series {@code 3.9}.
 */
public record ZooKeeperVersion(int major, int minor, int patch)
    implements Comparable<ZooKeeperVersion> {
  /** The first version that supports TLS for metrics and a TLS port in server lines. */
  public static final ZooKeeperVersion V3_10 = new ZooKeeperVersion(3, 10, 0);

  private static final Pattern RELEASE =
      Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})(?:[-.].*)?");
  private static final Comparator<ZooKeeperVersion> ORDER =
      Comparator.comparingInt(ZooKeeperVersion::major)
          .thenComparingInt(ZooKeeperVersion::minor)
          .thenComparingInt(ZooKeeperVersion::patch);

  /**
   * Parses a version and ignores a build suffix such as the one in the output of {@code srvr}.
   * Returns empty if the text does not start with three numbers.
   */
  public static Optional<ZooKeeperVersion> parse(String text) {
    var matcher = RELEASE.matcher(text.strip());
    return matcher.matches()
        ? Optional.of(
            new ZooKeeperVersion(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3))))
        : Optional.empty();
  }

  /** Returns the major and minor version, for example {@code 3.9}. */
  public String releaseSeries() {
    return major + "." + minor;
  }

  @Override
  public int compareTo(ZooKeeperVersion other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}

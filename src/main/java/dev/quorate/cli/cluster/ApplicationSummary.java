package dev.quorate.cli.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.quorate.api.Condition;
import dev.quorate.model.Reason;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A summary of one ZookeeperUser, ZookeeperZnode, ZookeeperBackup or ZookeeperBackupSchedule, for
 * the {@code status} command.
 *
 * @param resource the kind and name as kubectl accepts them, for example {@code zkuser/orders}
 * @param subject the user's identity, the znode's path, or when the backup was taken; null until it
 *     is reported
 * @param ready whether it can be used
 * @param reason the reason of its Ready condition; null until there is one
 * @param message why it is not ready; null if it is ready
 * @param protection the Protected condition of a ZookeeperZnode; omitted if it is True
 */
public record ApplicationSummary(
    String namespace,
    String resource,
    String subject,
    boolean ready,
    String reason,
    String message,
    @JsonInclude(JsonInclude.Include.NON_NULL) Condition protection) {
  /** Creates the summary of a resource without a gap in its protection. */
  public ApplicationSummary(
      String namespace,
      String resource,
      String subject,
      boolean ready,
      String reason,
      String message) {
    this(namespace, resource, subject, ready, reason, message, null);
  }

  /** Returns whether it is ready, and protected if it is a ZookeeperZnode. */
  @JsonIgnore
  public boolean isHealthy() {
    return ready && protection == null;
  }

  /** Returns whether it is not ready, or gives access to users that its spec does not name. */
  public boolean hasProblem() {
    return !ready
        || (protection != null && Reason.UNGRANTED_ACCESS.text().equals(protection.reason()));
  }

  /** Returns why it is not ready, and why it is not protected. */
  public List<String> findings() {
    var gap =
        Stream.ofNullable(protection)
            .map(Condition::message)
            .filter(text -> text != null && !text.equals(message));
    return Stream.concat(Stream.ofNullable(message), gap.map(text -> "not protected: " + text))
        .toList();
  }

  /** Returns the reason of its Ready condition, and whether it is not protected. */
  public String state() {
    return Objects.requireNonNullElse(reason, "no status")
        + (ready && protection != null ? ", not protected" : "");
  }
}

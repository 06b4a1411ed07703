package dev.quorate.cli.cluster;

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
 */
public record ApplicationSummary(
    String namespace,
    String resource,
    String subject,
    boolean ready,
    String reason,
    String message) {}

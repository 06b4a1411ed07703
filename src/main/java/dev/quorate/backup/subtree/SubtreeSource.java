package dev.quorate.backup.subtree;

import dev.quorate.zookeeper.znode.ZnodeState;
import java.time.Instant;
import java.util.NavigableMap;

/**
 * A subtree as it was at the target time.
 *
 * @param zxid the last transaction up to the target time
 * @param time the time of that transaction, or of the backup if that has the transaction
 * @param hasLaterGap whether transactions between the target time and the present are not archived
 * @param mayHaveRestrictedAnyone whether world:anyone may have lost permissions in or above the
 *     subtree since the target time
 */
record SubtreeSource(
    NavigableMap<String, ZnodeState> znodes,
    long zxid,
    Instant time,
    boolean hasLaterGap,
    boolean mayHaveRestrictedAnyone) {}

/**
 * Reads and writes ZooKeeper snapshots and transaction logs outside of a server, for backups and
 * restores. Start with {@link OfflineDatabase}.
 */
package dev.quorate.backup.format;

/** Reads and writes znodes, ACLs and quotas. Start with {@link TreeSession}. */
package dev.quorate.zookeeper.znode;

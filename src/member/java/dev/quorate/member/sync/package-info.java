/**
 * The sync guard, which keeps a server from sending a history with a gap (ZOOKEEPER-2846). Every
 * member loads it, so it is compiled for Java 8. Start with {@link
 * dev.quorate.member.sync.GuardedDatabase}.
 */
package dev.quorate.member.sync;

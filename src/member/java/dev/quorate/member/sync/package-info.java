/**
 * The part of the extension that every member loads, so it is compiled for Java 8. Most of it is
 * the sync guard, which keeps a server from sending a history with a gap (ZOOKEEPER-2846). Start
 * with {@link dev.quorate.member.sync.GuardedDatabase}.
 */
package dev.quorate.member.sync;

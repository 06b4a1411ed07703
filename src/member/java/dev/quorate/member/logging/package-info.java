/**
 * The member's side of {@code kubectl zk log-level}. Every member loads it, so it is compiled for
 * Java 8. Start with {@link dev.quorate.member.logging.LogLevelRequests}.
 */
package dev.quorate.member.logging;

/**
 * The four-letter word commands and the admin server, with one parser for each response. Start with
 * {@link MemberProbe}.
 */
package dev.quorate.zookeeper.fourletter;

/**
 * The extension that members with SASL load into the ZooKeeper server (decision 62). It is compiled
 * for the oldest Java version that members run, and uses only the JDK and ZooKeeper. Start with
 * {@link dev.quorate.member.SaslProvider}.
 */
package dev.quorate.member;

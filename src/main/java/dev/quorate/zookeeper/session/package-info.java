/**
 * Logins, connections, and the sessions that reconfigure, check and measure an ensemble. Start with
 * {@link AdminSession}.
 */
package dev.quorate.zookeeper.session;

/**
 * Registers the logins of ZookeeperUsers of type Sasl with the members. Start with {@link
 * dev.quorate.application.sasl.SaslLogins}.
 */
package dev.quorate.application.sasl;

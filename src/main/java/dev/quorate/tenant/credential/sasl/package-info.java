/** The logins of Sasl users in the Secret that the members read. Start with {@link LoginUpdate}. */
package dev.quorate.tenant.credential.sasl;

/**
 * Stores the record of revocations, and puts it into effect. Start with {@link RevocationStore} and
 * {@link RevocationJob}.
 */
package dev.quorate.tenant.shared.revocation;

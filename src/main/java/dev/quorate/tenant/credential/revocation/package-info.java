/**
 * The record of the credentials that were revoked in an ensemble. Start with {@link Revocations}.
 */
package dev.quorate.tenant.credential.revocation;

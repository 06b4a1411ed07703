/**
 * The record of the credentials that were revoked in an ensemble. Start with {@link
 * dev.quorate.application.revocation.Revocations}.
 */
package dev.quorate.application.revocation;

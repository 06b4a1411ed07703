/** Issues and rotates the credentials of a user. Start with {@link CredentialIssuer}. */
package dev.quorate.tenant.credential;

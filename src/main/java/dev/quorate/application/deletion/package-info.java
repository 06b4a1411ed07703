/**
 * Decides whether a user or znode was deleted on purpose, and ends the access of deleted users.
 * Start with {@link dev.quorate.application.deletion.UserFinalizer}.
 */
package dev.quorate.application.deletion;

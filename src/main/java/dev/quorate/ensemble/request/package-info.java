/**
 * Decides which of the user's destructive requests (restore, disaster recovery and member
 * replacement) the operator may still act on (invariant I14). Start at {@link RequestHistory}.
 */
package dev.quorate.ensemble.request;

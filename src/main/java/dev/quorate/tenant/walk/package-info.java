/** Updates the ACLs of whole subtrees in the background. Start with {@link TreeWalkScheduler}. */
package dev.quorate.tenant.walk;

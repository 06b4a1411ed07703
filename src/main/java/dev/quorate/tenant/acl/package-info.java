/**
 * The desired ACLs of a subtree, and what a walk has found in them. Start with {@link AclPolicy}.
 */
package dev.quorate.tenant.acl;

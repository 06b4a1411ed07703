/** The controller for ZookeeperUser resources. Start with {@link UserReconciler}. */
package dev.quorate.tenant.user;

/** The controller for ZookeeperZnode resources. Start with {@link ZnodeReconciler}. */
package dev.quorate.tenant.znode;

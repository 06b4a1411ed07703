/**
 * The controllers for ZookeeperUser and ZookeeperZnode resources, which give applications
 * credentials, their own subtree and connection details. Start with {@link
 * UserAndZnodeControllers}.
 */
package dev.quorate.tenant;

/**
 * Reads znode trees, without their data, for the {@code tree} command and the web console. Start
 * with {@link MemberTreeReader} for a few levels, and {@link PacedScan} for a whole subtree.
 */
package dev.quorate.cli.tree;

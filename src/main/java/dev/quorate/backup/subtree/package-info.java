/**
 * Restores one subtree into a running ensemble, and reports its changes (decision 63). Start with
 * {@link dev.quorate.backup.subtree.SubtreeJob}.
 */
package dev.quorate.backup.subtree;

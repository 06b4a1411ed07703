/**
 * Rewrites stored custom resources, so that an API version can be removed from the CRDs. Start with
 * {@link StorageVersionMigrator}.
 *
 * <ul>
 *   <li>{@link StoredKind} reads the current and previous storage versions of a kind.
 *   <li>{@link ManagedFieldsConverter} converts {@code managedFields} to one version.
 *   <li>{@link StorageVersionMigrator} rewrites the objects and reports those that failed.
 * </ul>
 */
package dev.quorate.cli.storageversion;

/**
 * Backup storage in Azure Blob Storage and Google Cloud Storage. Start with {@link CloudStorage}.
 */
package dev.quorate.backup.storage.cloud;

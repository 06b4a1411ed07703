package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.HttpProxy;
import dev.quorate.backup.storage.S3Bucket;
import dev.quorate.backup.storage.S3Storage;
import dev.quorate.backup.storage.cloud.CloudBucket;
import dev.quorate.backup.storage.cloud.CloudStorage;
import dev.quorate.model.job.StorageLocation;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Opens the backup storage for a configured location: object storage, or a directory on a mounted
 * volume.
 */
public final class BackupStorageFactory {
  private BackupStorageFactory() {}

  public static BackupStorageBackend open(StorageLocation location) {
    return switch (location) {
      case StorageLocation.OnPvc pvc -> new DirectoryStorage(Path.of(pvc.folder(), pvc.path()));
      case StorageLocation.InS3 s3 -> new S3Storage(toBucket(s3), s3.path());
      case StorageLocation.InCloud cloud ->
          new CloudStorage(toBucket(cloud), cloud.path(), Thread::sleep);
    };
  }

  private static S3Bucket toBucket(StorageLocation.InS3 location) {
    return new S3Bucket(
        location.bucket(),
        location.region(),
        Optional.ofNullable(location.endpoint()).map(URI::create),
        location.pathStyle(),
        Optional.ofNullable(location.secret()).map(Path::of),
        Optional.ofNullable(location.kmsKeyId()),
        Optional.ofNullable(location.proxy()).map(BackupStorageFactory::toProxy));
  }

  private static CloudBucket toBucket(StorageLocation.InCloud location) {
    return new CloudBucket(
        location.vendor(),
        location.name(),
        URI.create(location.endpoint()),
        Optional.ofNullable(location.secret()).map(Path::of),
        Optional.ofNullable(location.proxy()).map(BackupStorageFactory::toProxy));
  }

  private static HttpProxy toProxy(StorageLocation.Proxy proxy) {
    return new HttpProxy(
        URI.create(proxy.url()), Optional.ofNullable(proxy.secret()).map(Path::of));
  }
}

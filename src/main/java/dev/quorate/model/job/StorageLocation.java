package dev.quorate.model.job;

import dev.quorate.model.BackupStorage;

/**
 * The location of the backup storage as seen from inside a backup or restore pod. It is part of the
 * pod's JSON task.
 *
 * @param path the directory within the PVC or bucket that contains this ensemble's backups
 * @param folder the directory at which the PVC is mounted in the container; null for S3
 * @param bucket the S3 bucket; null for a PVC
 * @param region the region of the bucket
 * @param endpoint the URL of an S3-compatible service; null for AWS
 * @param pathStyle whether URLs contain the bucket name in the path instead of the host name
 * @param secret the mount path of the Secret with the S3 credentials; null if there is none
 * @param kmsKeyId the key for server-side encryption; null for the bucket's default
 */
public record StorageLocation(
    String path,
    String folder,
    String bucket,
    String region,
    String endpoint,
    boolean pathStyle,
    String secret,
    String kmsKeyId) {

  /** Returns a location on the PVC that is mounted at {@code folder}. */
  public static StorageLocation onPvc(String path, String folder) {
    return new StorageLocation(
        path,
        folder,
        /* bucket= */ null,
        /* region= */ null,
        /* endpoint= */ null,
        /* pathStyle= */ false,
        /* secret= */ null,
        /* kmsKeyId= */ null);
  }

  /**
   * Returns a location in S3.
   *
   * @param secretMountPath where the container finds the bucket's Secret, if the bucket has one
   */
  public static StorageLocation inS3(
      String path, BackupStorage.Bucket bucket, String secretMountPath) {
    return new StorageLocation(
        path,
        /* folder= */ null,
        bucket.name(),
        bucket.region(),
        bucket.endpoint().orElse(null),
        bucket.pathStyle(),
        bucket.secret().map(_ -> secretMountPath).orElse(null),
        bucket.kmsKeyId().orElse(null));
  }
}

package dev.quorate.model;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The validated location of backups: a directory on a PVC or in an S3 bucket.
 *
 * @param path the directory within the PVC or bucket, without leading or trailing slashes
 * @param pvcName the name of the PVC that holds the backups; empty for S3
 * @param bucket the S3 bucket; empty for a PVC
 * @param keySecret the name of the Secret with the encryption key
 * @param identity the identity of the pods that access the storage
 */
public record BackupStorage(
    String path,
    Optional<String> pvcName,
    Optional<Bucket> bucket,
    Optional<String> keySecret,
    PodIdentity identity) {
  /** The entry of the key Secret that holds the encryption key. */
  public static final String ENCRYPTION_KEY_ENTRY = "key";

  /** Ignores the credentials and the endpoint, because several can lead to the same files. */
  public boolean hasSameFilesAs(BackupStorage other) {
    return path.equals(other.path)
        && pvcName.equals(other.pvcName)
        && bucket.map(Bucket::name).equals(other.bucket.map(Bucket::name));
  }

  /**
   * An S3 bucket.
   *
   * @param endpoint the URL of an S3-compatible service; empty for AWS
   * @param pathStyle whether URLs contain the bucket name in the path instead of the host name
   * @param secret the name of the Secret with the {@link S3SecretKey} entries; empty if the service
   *     account has an IAM role
   * @param kmsKeyId the key for server-side encryption; empty for the bucket's default
   */
  public record Bucket(
      String name,
      String region,
      Optional<String> endpoint,
      boolean pathStyle,
      Optional<String> secret,
      Optional<String> kmsKeyId) {}

  /** The ServiceAccount and the additional metadata of a pod. */
  public record PodIdentity(
      Optional<String> serviceAccount,
      SortedMap<String, String> labels,
      SortedMap<String, String> annotations) {
    /** Adds nothing to a pod. */
    public static final PodIdentity DEFAULT =
        new PodIdentity(
            Optional.empty(), Collections.emptySortedMap(), Collections.emptySortedMap());

    /** Returns only the labels and the annotations. */
    public PodIdentity withoutServiceAccount() {
      return new PodIdentity(Optional.empty(), labels, annotations);
    }
  }
}

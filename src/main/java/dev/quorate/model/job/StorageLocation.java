package dev.quorate.model.job;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * The location of the backup storage as seen from inside a backup or restore pod. It is part of the
 * pod's JSON task, which names no type, so each type needs a field that no other type has.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
@JsonSubTypes({
  @JsonSubTypes.Type(StorageLocation.OnPvc.class),
  @JsonSubTypes.Type(StorageLocation.InS3.class),
  @JsonSubTypes.Type(StorageLocation.InCloud.class)
})
public sealed interface StorageLocation {
  /** Returns the directory within the PVC or bucket that contains this ensemble's backups. */
  String path();

  /** Returns a location on the PVC that is mounted at {@code folder}. */
  static OnPvc onPvc(String path, String folder) {
    return new OnPvc(path, folder);
  }

  /**
   * Returns a location in S3.
   *
   * @param secretMountPath where the container finds the bucket's Secret, if the bucket has one
   * @param proxyMountPath the same for the Secret of the proxy
   */
  static InS3 inS3(
      String path, BackupStorageType.S3 bucket, String secretMountPath, String proxyMountPath) {
    return new InS3(
        path,
        bucket.name(),
        bucket.region(),
        bucket.endpoint().orElse(null),
        bucket.pathStyle(),
        bucket.secret().map(_ -> secretMountPath).orElse(null),
        bucket.kmsKeyId().orElse(null),
        bucket.proxy().map(proxy -> Proxy.of(proxy, proxyMountPath)).orElse(null));
  }

  /** Like {@link #inS3}, for Azure and Google Cloud. */
  static InCloud inCloud(
      String path, BackupStorageType.Cloud cloud, String secretMountPath, String proxyMountPath) {
    return new InCloud(
        path,
        cloud.vendor(),
        cloud.name(),
        cloud.endpoint(),
        cloud.secret().map(_ -> secretMountPath).orElse(null),
        cloud.proxy().map(proxy -> Proxy.of(proxy, proxyMountPath)).orElse(null));
  }

  /**
   * An HTTP proxy in front of a storage service.
   *
   * @param secret the mount path of the proxy's Secret; null if there is none
   */
  record Proxy(String url, String secret) {
    static Proxy of(BackupStorageType.Proxy proxy, String mountPath) {
      return new Proxy(proxy.url(), proxy.secret().map(_ -> mountPath).orElse(null));
    }
  }

  /**
   * A directory on a PVC.
   *
   * @param folder the directory at which the PVC is mounted in the container
   */
  @JsonIgnoreProperties(value = "pathStyle", allowGetters = true)
  record OnPvc(String path, String folder) implements StorageLocation {
    /** Means nothing for a PVC, but the revisions of existing pods cover it. */
    @JsonProperty
    boolean pathStyle() {
      return false;
    }
  }

  /**
   * A key prefix in an S3 bucket.
   *
   * @param endpoint the URL of an S3-compatible service; null for AWS
   * @param pathStyle whether URLs contain the bucket name in the path instead of the host name
   * @param secret the mount path of the Secret with the S3 credentials; null if there is none
   * @param kmsKeyId the key for server-side encryption; null for the bucket's default
   * @param proxy null for direct connections
   */
  record InS3(
      String path,
      String bucket,
      String region,
      String endpoint,
      boolean pathStyle,
      String secret,
      String kmsKeyId,
      Proxy proxy)
      implements StorageLocation {}

  /**
   * A name prefix in an Azure container or a Google Cloud Storage bucket.
   *
   * @param name the bucket, or {@code account/container}
   * @param secret the mount path of the Secret with the credentials; null for workload identity
   * @param proxy null for direct connections
   */
  record InCloud(
      String path, CloudVendor vendor, String name, String endpoint, String secret, Proxy proxy)
      implements StorageLocation {}
}

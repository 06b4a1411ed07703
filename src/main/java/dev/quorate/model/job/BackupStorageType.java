package dev.quorate.model.job;

import java.util.Optional;

/** What holds the files of a {@link BackupStorage}, and how to reach it. */
public sealed interface BackupStorageType {
  /** Returns what tells this PVC or bucket from all others, whatever the credentials are. */
  Id id();

  /**
   * Identifies a PVC or a bucket.
   *
   * @param name the kind and the name, as messages show them
   * @param endpoint the URL of the service; empty for a PVC and for AWS
   */
  record Id(String name, Optional<String> endpoint) {}

  /**
   * An HTTP proxy in front of a storage service.
   *
   * @param secret the name of the Secret with the {@link ProxySecretKey} entries
   */
  record Proxy(String url, Optional<String> secret) {}

  /** A PVC in the namespace of the pods. */
  record Pvc(String name) implements BackupStorageType {
    @Override
    public Id id() {
      return new Id("PVC " + name, Optional.empty());
    }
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
  record S3(
      String name,
      String region,
      Optional<String> endpoint,
      boolean pathStyle,
      Optional<String> secret,
      Optional<String> kmsKeyId,
      Optional<Proxy> proxy)
      implements BackupStorageType {
    @Override
    public Id id() {
      return new Id("S3 bucket " + name, endpoint);
    }
  }

  /**
   * A container in Azure Blob Storage, or a bucket in Google Cloud Storage.
   *
   * @param name the bucket, or {@code account/container}
   * @param endpoint the URL of the service, without a slash at the end
   * @param secret the name of the Secret with the credentials; empty for workload identity
   */
  record Cloud(
      CloudVendor vendor,
      String name,
      String endpoint,
      Optional<String> secret,
      Optional<Proxy> proxy)
      implements BackupStorageType {
    @Override
    public Id id() {
      return new Id(vendor.describe(name), Optional.of(endpoint));
    }
  }
}

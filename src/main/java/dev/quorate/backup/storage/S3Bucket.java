package dev.quorate.backup.storage;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The name and connection settings of an S3 bucket for backups.
 *
 * @param endpoint the URL of an S3-compatible service; empty for AWS
 * @param pathStyle whether the bucket name is in the URL path instead of the host name
 * @param secretDir the directory of the mounted Secret with the {@link
 *     dev.quorate.model.job.S3SecretKey} entries; empty if the pod's service account has an IAM
 *     role
 * @param kmsKeyId the key for server-side encryption; empty for the bucket's default
 */
public record S3Bucket(
    String name,
    String region,
    Optional<URI> endpoint,
    boolean pathStyle,
    Optional<Path> secretDir,
    Optional<String> kmsKeyId,
    Optional<HttpProxy> proxy)
    implements Bucket {
  @Override
  public String section() {
    return "s3";
  }

  @Override
  public String describe() {
    return "S3 bucket %s %s"
        .formatted(name, endpoint.map(url -> "at " + url).orElse("in " + region));
  }

  @Override
  public String hostFields() {
    if (endpoint.isEmpty()) {
      return "s3.region";
    }
    return pathStyle ? "s3.endpoint" : "s3.endpoint, s3.forcePathStyle";
  }
}

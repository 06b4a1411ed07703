package dev.quorate.backup.storage.cloud;

import dev.quorate.backup.storage.Bucket;
import dev.quorate.backup.storage.ErrorResponse;
import dev.quorate.backup.storage.ErrorResponse.Kind;
import dev.quorate.backup.storage.HttpProxy;
import dev.quorate.model.job.CloudVendor;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The name and connection settings of an Azure container or a Google Cloud Storage bucket.
 *
 * @param name the bucket, or {@code account/container}
 * @param secretDir the directory of the mounted Secret; empty for workload identity
 */
public record CloudBucket(
    CloudVendor vendor,
    String name,
    URI endpoint,
    Optional<Path> secretDir,
    Optional<HttpProxy> proxy)
    implements Bucket {
  @Override
  public String section() {
    return vendor.field();
  }

  @Override
  public String describe() {
    return vendor.describe(name) + " at " + endpoint;
  }

  @Override
  public String hostFields() {
    return vendor == CloudVendor.AZURE ? "azure.account, azure.endpoint" : "gcs.endpoint";
  }

  /** Returns the message and the remedy. */
  String explain(ErrorResponse response) {
    var text =
        findRemedy(response.kind())
            .map(remedy -> response.explain(this, remedy))
            .orElseGet(() -> response.explain(this));
    return mayBeDeniedToTheNode(response)
        ? text
            + "; also check that the node pool has Workload Identity Federation (--workload-metadata=GKE_METADATA); without it, the pod has the identity of its node"
        : text;
  }

  /** The token of a GKE node has a read-only scope by default, whichever roles are granted. */
  private boolean mayBeDeniedToTheNode(ErrorResponse response) {
    return vendor == CloudVendor.GOOGLE
        && secretDir.isEmpty()
        && response.status() == HttpURLConnection.HTTP_FORBIDDEN
        && response.kind() != Kind.IMMUTABLE
        && !response.mayBeFromProxy(this);
  }

  private Optional<String> findRemedy(Kind kind) {
    return Optional.ofNullable(
        switch (kind) {
          case MISSING_BUCKET ->
              vendor == CloudVendor.AZURE
                  ? "create the container, or correct azure.container"
                  : "create the bucket, or correct gcs.bucket and gcs.endpoint";
          case BAD_CREDENTIALS, NO_TOKEN -> credentialsRemedy();
          case NO_PERMISSION -> permissionRemedy();
          default -> null;
        });
  }

  private String credentialsRemedy() {
    return secretDir.isPresent()
        ? "correct or renew the credentials in %s, and check the clock of this pod's node"
            .formatted(describeSecret())
        : "check that the cloud identity trusts this pod's ServiceAccount, and is in the tenant or project of the storage";
  }

  private String permissionRemedy() {
    if (vendor == CloudVendor.GOOGLE) {
      return "grant roles/storage.objectUser on the bucket, or roles/storage.objectViewer for a restore";
    }
    var access =
        secretDir.isPresent()
            ? "use a SAS token for this container with the permissions rwdl, or rl for a restore"
            : "assign the role Storage Blob Data Contributor for this container, or Storage Blob Data Reader for a restore";
    return access + ", and check the firewall of the storage account";
  }
}

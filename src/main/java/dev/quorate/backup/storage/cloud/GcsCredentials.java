package dev.quorate.backup.storage.cloud;

import com.google.api.client.http.HttpTransport;
import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import dev.quorate.backup.storage.BucketSecrets;
import dev.quorate.backup.storage.ErrorResponse;
import dev.quorate.model.job.CloudVendor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The credentials for Google Cloud: a service account key, or the workload identity of the pod. The
 * library renews an access token before it expires.
 */
record GcsCredentials(GoogleCredentials source) {
  private static final String SCOPE = "https://www.googleapis.com/auth/devstorage.read_write";

  /** The metadata server fails during the first seconds of a pod, so every failure may pass. */
  static final class MetadataServerException extends IOException {
    private static final long serialVersionUID = 1;

    MetadataServerException(IOException cause) {
      super(
          "the metadata server gave no token (%s); enable Workload Identity Federation for the cluster and its node pool, allow that server in egress NetworkPolicies, or set gcs.secretName"
              .formatted(
                  ErrorResponse.excerpt(
                      String.valueOf(cause.getMessage()).getBytes(StandardCharsets.UTF_8))),
          cause);
    }
  }

  /** The library reaches the metadata server directly, and not through the proxy. */
  static GcsCredentials fromWorkloadIdentity() {
    return new GcsCredentials(ComputeEngineCredentials.create());
  }

  /** Accepts only a service account key. Other credential files can name a URL or a program. */
  static GcsCredentials fromSecret(BucketSecrets secrets, HttpTransport transport)
      throws IOException {
    var entry = CloudVendor.SERVICE_ACCOUNT_KEY;
    var json = secrets.require(entry);
    try {
      var key =
          ServiceAccountCredentials.fromStream(
              new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)), () -> transport);
      return new GcsCredentials(
          key.createWithCustomRetryStrategy(false).createScoped(List.of(SCOPE)));
    } catch (IOException | RuntimeException _) {
      // The parser's message could quote the private key.
      throw new IOException(
          "%s in %s is not a service account key; store the unchanged file from gcloud iam service-accounts keys create"
              .formatted(entry, secrets.bucket().describeSecret()));
    }
  }

  /** Returns a valid access token. */
  String token() throws IOException {
    try {
      source.refreshIfExpired();
    } catch (IOException e) {
      throw source instanceof ComputeEngineCredentials ? new MetadataServerException(e) : e;
    }
    return source.getAccessToken().getTokenValue();
  }
}

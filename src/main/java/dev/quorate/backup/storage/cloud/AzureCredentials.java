package dev.quorate.backup.storage.cloud;

import com.azure.core.credential.AccessToken;
import com.azure.core.credential.AzureSasCredential;
import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpPipelineBuilder;
import com.azure.core.http.policy.HttpPipelinePolicy;
import com.azure.core.util.Configuration;
import com.azure.identity.WorkloadIdentityCredentialBuilder;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.common.StorageSharedKeyCredential;
import dev.quorate.backup.storage.BucketSecrets;
import dev.quorate.model.job.CloudVendor;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import reactor.core.publisher.Mono;

/** The credentials for Azure: an account key, a SAS token, or the workload identity of the pod. */
interface AzureCredentials {
  void applyTo(BlobContainerClientBuilder builder);

  /** Gets an access token, if one is needed. */
  default void logIn() {}

  /** Reads the account key or the SAS token. */
  static AzureCredentials fromSecret(String account, BucketSecrets secrets) throws IOException {
    var secret = secrets.bucket().describeSecret();
    var key = secrets.find(CloudVendor.ACCOUNT_KEY);
    var sas = secrets.find(CloudVendor.SAS_TOKEN);
    if (key.isPresent() == sas.isPresent()) {
      throw new IOException(
          "%s has %s of %s and %s; give it exactly one of them"
              .formatted(
                  secret,
                  key.isPresent() ? "both" : "neither",
                  CloudVendor.ACCOUNT_KEY,
                  CloudVendor.SAS_TOKEN));
    }
    return key.isPresent()
        ? fromKey(account, unquote(key.get()), secret)
        : fromSasToken(unquote(sas.orElseThrow()), secret);
  }

  /** Azure's CLI prints a value in quotes, unless it gets the option for TSV. */
  private static String unquote(String value) {
    return value.replaceFirst("^\"(.*)\"$", "$1");
  }

  private static AzureCredentials fromKey(String account, String key, String secret)
      throws IOException {
    try {
      var _ = Base64.getDecoder().decode(key);
    } catch (IllegalArgumentException _) {
      throw new IOException(
          "%s in %s is not an account key; store only the key, and not a connection string"
              .formatted(CloudVendor.ACCOUNT_KEY, secret));
    }
    return builder -> builder.credential(new StorageSharedKeyCredential(account, key));
  }

  /** The portal offers the token alone, after a question mark, and as part of a URL. */
  private static AzureCredentials fromSasToken(String value, String secret) throws IOException {
    var token = value.substring(value.indexOf('?') + 1);
    if (!token.matches("(?=(.*&)?sig=)[\\w%&=.:/+,~-]+")) {
      throw new IOException(
          "%s in %s is not a SAS token; store only the token, which has a parameter sig, and not a connection string"
              .formatted(CloudVendor.SAS_TOKEN, secret));
    }
    return builder -> builder.credential(new AzureSasCredential(token));
  }

  /**
   * Exchanges the token of the pod's ServiceAccount, with the variables that Azure's webhook adds.
   */
  static AzureCredentials fromWorkloadIdentity(HttpClient client, HttpPipelinePolicy proxyLogin)
      throws IOException {
    var environment = Configuration.getGlobalConfiguration();
    for (var name :
        List.of(
            "AZURE_FEDERATED_TOKEN_FILE",
            "AZURE_AUTHORITY_HOST",
            "AZURE_TENANT_ID",
            "AZURE_CLIENT_ID")) {
      if (environment.get(name, "").isEmpty()) {
        throw new IOException(
            ("this pod has no workload identity, because %s is not set; enable Microsoft Entra Workload ID in the cluster, annotate the pod's"
                    + " ServiceAccount with azure.workload.identity/client-id and delete the pod, or set azure.secretName")
                .formatted(name));
      }
    }
    try {
      return new WorkloadIdentity(
          new WorkloadIdentityCredentialBuilder()
              .tokenFilePath(environment.get("AZURE_FEDERATED_TOKEN_FILE"))
              .authorityHost(environment.get("AZURE_AUTHORITY_HOST"))
              .tenantId(environment.get("AZURE_TENANT_ID"))
              .clientId(environment.get("AZURE_CLIENT_ID"))
              .disableInstanceDiscovery()
              .pipeline(
                  new HttpPipelineBuilder()
                      .httpClient(client)
                      .policies(proxyLogin, AzureErrorPolicy.TOKEN_SERVICE)
                      .build())
              .build());
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "the workload identity of this pod is invalid: %s; correct the annotations of its ServiceAccount"
              .formatted(e.getMessage()),
          e);
    }
  }

  /**
   * Keeps the access token, because the library would request one each time. It then also reads the
   * token file again.
   */
  final class WorkloadIdentity implements AzureCredentials {
    private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

    private final TokenCredential identity;
    private volatile AccessToken token;

    private WorkloadIdentity(TokenCredential identity) {
      this.identity = identity;
    }

    /**
     * Ignores the scope of a request, so that no endpoint can ask for the token of a different
     * service.
     */
    @Override
    public void applyTo(BlobContainerClientBuilder builder) {
      builder.credential((TokenCredential) _ -> Mono.just(token));
    }

    @Override
    public void logIn() {
      if (token == null || token.getDurationUntilExpiration().compareTo(RENEWAL_MARGIN) < 0) {
        token =
            identity.getTokenSync(
                new TokenRequestContext().addScopes("https://storage.azure.com/.default"));
      }
    }
  }
}

package dev.quorate.backup.storage;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Configures the HTTP clients for S3 and its token service. The proxy is a setting of each client,
 * not of the JVM, so that requests to members and to a pod identity agent cannot use it.
 */
final class AwsHttpClients {
  private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(30);

  private AwsHttpClients() {}

  /** Returns the builder of a client for the token service, which needs no CA of a bucket. */
  static SdkHttpClient.Builder<?> forTokenService(HttpProxy.Access proxy) throws IOException {
    return builder(Optional.of(proxy), Optional.empty(), TOKEN_TIMEOUT);
  }

  /**
   * Returns the builder of a client for a bucket.
   *
   * @param caPem the CA certificates from the Secret of the bucket
   */
  static SdkHttpClient.Builder<?> forBucket(
      S3Bucket bucket,
      Optional<HttpProxy.Access> proxy,
      Optional<String> caPem,
      Duration socketTimeout)
      throws IOException {
    boolean isPlaintext =
        bucket.endpoint().filter(url -> "http".equalsIgnoreCase(url.getScheme())).isPresent();
    var login = proxy.flatMap(HttpProxy.Access::authorization);
    return isPlaintext && login.isPresent()
        ? new WithLogin(
            builder(proxy.map(HttpProxy.Access::withoutLogin), caPem, socketTimeout), login.get())
        : builder(proxy, caPem, socketTimeout);
  }

  private static Apache5HttpClient.Builder builder(
      Optional<HttpProxy.Access> proxy, Optional<String> caPem, Duration socketTimeout)
      throws IOException {
    var http =
        Apache5HttpClient.builder()
            .connectionTimeout(RequestLimits.CONNECT_TIMEOUT)
            .socketTimeout(socketTimeout);
    proxy.ifPresent(access -> http.proxyConfiguration(toConfiguration(access)));
    var cas = new TreeMap<>(proxy.map(HttpProxy.Access::cas).orElse(Map.of()));
    caPem.ifPresent(pem -> cas.put(PrivateCaTrust.describeCa("s3"), pem));
    if (!cas.isEmpty()) {
      var trustManagers = PrivateCaTrust.withAdditionalCas(cas);
      http.tlsTrustManagersProvider(() -> trustManagers);
    }
    return http;
  }

  /**
   * Sends the login with each request to a plaintext endpoint. For an https proxy, the SDK would
   * wait for a challenge, which blocks a large upload. Inside a TLS tunnel, the header would reach
   * the endpoint.
   */
  private record WithLogin(Apache5HttpClient.Builder builder, String authorization)
      implements SdkHttpClient.Builder<WithLogin> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      var client = builder.buildWithDefaults(defaults);
      return new SdkHttpClient() {
        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
          return client.prepareRequest(addLogin(request));
        }

        @Override
        public void close() {
          client.close();
        }
      };
    }

    private HttpExecuteRequest addLogin(HttpExecuteRequest request) {
      return HttpExecuteRequest.builder()
          .request(
              request
                  .httpRequest()
                  .copy(copy -> copy.putHeader("Proxy-Authorization", authorization)))
          .contentStreamProvider(request.contentStreamProvider().orElse(null))
          .build();
    }
  }

  /** Ignores the environment, whose NO_PROXY or login would be for a different proxy. */
  private static ProxyConfiguration toConfiguration(HttpProxy.Access proxy) {
    return ProxyConfiguration.builder()
        .useSystemPropertyValues(false)
        .useEnvironmentVariableValues(false)
        .endpoint(URI.create(proxy.url().getScheme() + "://" + proxy.url().getAuthority()))
        .username(proxy.user().orElse(null))
        .password(proxy.password().orElse(null))
        .preemptiveBasicAuthenticationEnabled(proxy.user().isPresent())
        .build();
  }
}

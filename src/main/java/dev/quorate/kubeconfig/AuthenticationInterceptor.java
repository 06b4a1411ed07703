package dev.quorate.kubeconfig;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Adds the Authorization and impersonation headers to every Kubernetes API request, and refreshes
 * the credential after an HTTP 401 response.
 */
public final class AuthenticationInterceptor implements Interceptor {
  private static final Set<String> READ_METHODS = Set.of("GET", "HEAD");

  private final Credential credential;
  private final Map<String, List<String>> impersonation;

  /**
   * Creates the interceptor.
   *
   * @param impersonation the {@code Impersonate-*} headers
   */
  AuthenticationInterceptor(Credential credential, Map<String, List<String>> impersonation) {
    this.credential = credential;
    this.impersonation = Map.copyOf(impersonation);
  }

  /** Returns an interceptor that sends no credentials. */
  public static AuthenticationInterceptor anonymous() {
    return new AuthenticationInterceptor(Credential.none(), Map.of());
  }

  /** Returns a copy that acts as this user. As in kubectl, the kubeconfig's groups still apply. */
  public AuthenticationInterceptor impersonating(String user) {
    var headers = new HashMap<>(impersonation);
    headers.put("Impersonate-User", List.of(user));
    return new AuthenticationInterceptor(credential, headers);
  }

  /**
   * Replaces the client's own token refresh, which falls back to a token of the current context if
   * it has none.
   */
  public void addTo(HttpClient.Builder client) {
    client.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, this);
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    credential.authorizationHeader().ifPresent(value -> builder.setHeader("Authorization", value));
    impersonation.forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
  }

  /** Retries only reads. A write must be decided again by its caller. */
  @Override
  public CompletableFuture<Boolean> afterFailure(
      BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
    boolean shouldRetry =
        response.code() == HttpURLConnection.HTTP_UNAUTHORIZED
            && credential.refresh()
            && READ_METHODS.contains(response.request().method());
    if (shouldRetry) {
      credential
          .authorizationHeader()
          .ifPresent(value -> builder.setHeader("Authorization", value));
    }
    return CompletableFuture.completedFuture(shouldRetry);
  }
}

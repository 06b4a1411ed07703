package dev.quorate.runtime.client;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;

/**
 * Creates HTTP clients that ping the API server on their watch connections. Fabric8's own pings
 * ignore the response, so a watch whose server has silently disappeared would look like a watch
 * without changes.
 */
public final class PingingClientFactory extends JdkHttpClientFactory {
  private final WatchMonitor watchMonitor;

  public PingingClientFactory(WatchMonitor watchMonitor) {
    this.watchMonitor = watchMonitor;
  }

  /**
   * The client can only be wrapped through its builder. The proxy wraps the result of {@code build}
   * and delegates all other methods.
   */
  @Override
  protected HttpClient.Builder createNewHttpClientBuilder() {
    // The JVM's proxy is for the webhook. Fabric8 sets the proxy of the API server afterward.
    var builder = super.createNewHttpClientBuilder().proxy(HttpClient.Builder.NO_PROXY);
    return (HttpClient.Builder)
        Proxy.newProxyInstance(
            HttpClient.Builder.class.getClassLoader(),
            new Class<?>[] {HttpClient.Builder.class},
            (proxy, method, arguments) ->
                method.invoke(builder, arguments) instanceof HttpClient client
                    ? new PingingHttpClient(client, watchMonitor)
                    : proxy);
  }
}

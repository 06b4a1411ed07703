package dev.quorate.cli.cluster;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;

/**
 * Creates one HTTP client, and shuts it down with the Kubernetes client. Fabric8 leaves its
 * selector thread running, and the JVM would wait 0.3 seconds for that thread when it exits.
 */
final class ClosingClientFactory extends JdkHttpClientFactory {
  private volatile HttpClient client;

  /** Fabric8 does not expose the JDK's client, so a proxy gets it from the builder. */
  @Override
  protected HttpClient.Builder createNewHttpClientBuilder() {
    var builder = super.createNewHttpClientBuilder();
    var type = HttpClient.Builder.class;
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.invoke(builder, arguments) instanceof HttpClient built) {
                client = built;
                return built;
              }
              return proxy;
            }));
  }

  @Override
  protected void closeHttpClient(JdkHttpClientImpl wrapper) {
    client.shutdownNow();
    super.closeHttpClient(wrapper);
  }
}

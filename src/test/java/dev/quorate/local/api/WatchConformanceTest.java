package dev.quorate.local.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.SharedControlPlane;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests the behavior of a watch that a request and its response cannot show. */
@Tag("apiserver")
@ResourceLock(SharedControlPlane.LOCK)
class WatchConformanceTest {
  @RegisterExtension static final ApiUnderTest api = new ApiUnderTest();

  /** The operator considers a watch dead if its pings get no response. */
  @Test
  void watchRespondsToWebSocketPings() throws Exception {
    var config = api.client().getConfiguration();
    var watch =
        URI.create(
            "%sapi/v1/namespaces/%s/configmaps?watch=true"
                .formatted(config.getMasterUrl().replaceFirst("http", "ws"), api.namespace()));
    var pong = new CompletableFuture<String>();
    try (var http = HttpClient.newBuilder().sslContext(SSLUtils.sslContext(config)).build()) {
      var socket =
          http.newWebSocketBuilder()
              .header("Authorization", "Bearer " + config.getOauthToken())
              .header("Origin", config.getMasterUrl())
              .buildAsync(
                  watch,
                  new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
                      pong.complete(StandardCharsets.UTF_8.decode(message).toString());
                      return null;
                    }
                  })
              .get(30, TimeUnit.SECONDS);
      var _ = socket.sendPing(StandardCharsets.UTF_8.encode("there?"));
      assertThat(pong.get(30, TimeUnit.SECONDS)).isEqualTo("there?");
      socket.abort();
    }
  }
}

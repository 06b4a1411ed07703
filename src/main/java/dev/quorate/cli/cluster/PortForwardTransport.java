package dev.quorate.cli.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PortForwardable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Carries a connection to a port on the pod's loopback address, as {@code kubectl port-forward}
 * does.
 */
record PortForwardTransport(PortForwardable pod, int port) implements Tunnel.Transport {
  @Override
  public Optional<String> carry(InputStream fromClient, OutputStream toClient) {
    var input = new ObservedInput(fromClient);
    try (var forward =
        pod.portForward(port, Channels.newChannel(input), Channels.newChannel(toClient))) {
      input.ended.join();
      return forward.getServerThrowables().stream().findFirst().map(PortForwardTransport::describe);
    } catch (KubernetesClientException | IOException e) {
      return Optional.of(describe(e));
    }
  }

  private static String describe(Throwable error) {
    return "port forwarding failed: " + Tunnel.Transport.rootCauseMessage(error);
  }

  /**
   * Reports the end of the connection. The Kubernetes client closes this stream when the pod's side
   * ends, but does nothing when the local side ends.
   */
  private static final class ObservedInput extends FilterInputStream {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    ObservedInput(InputStream input) {
      super(input);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      if (count < 0) {
        ended.complete(null);
      }
      return count;
    }

    @Override
    public void close() throws IOException {
      ended.complete(null);
      super.close();
    }
  }
}

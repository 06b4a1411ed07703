package dev.quorate.cli.cluster;

import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Carries a connection through a command in the member's container, as {@code kubectl exec} does.
 * The command connects to the pod's address, so it also reaches members that cannot be reached on
 * localhost.
 *
 * @param relay starts {@link #relayCommand} in the container
 */
public record ExecTransport(Supplier<ExecWatch> relay) implements Tunnel.Transport {
  /**
   * Copies in both directions until one of them ends. The explicit redirect is needed because a
   * background command gets no stdin by default. The AdminServer may listen on the loopback
   * address, so the script reads its address from the container's environment.
   */
  private static final String RELAY_SCRIPT =
      "host=$0; [[ $1 != %d ]] || host=${%s:-$0}; exec 3<>\"/dev/tcp/$host/$1\" || exit;"
              .formatted(AdminServerClient.PORT, AdminServerAddress.ENV_VAR)
          + "cat <&0 >&3 & cat <&3 & wait -n; kill $(jobs -p) 2>&-; wait";

  public static String[] relayCommand(String host, int port) {
    return new String[] {"/bin/bash", "-c", RELAY_SCRIPT, host, Integer.toString(port)};
  }

  @Override
  public Optional<String> carry(InputStream fromClient, OutputStream toClient) {
    String error = "";
    try (var command = relay.get()) {
      Background.run(() -> copyToContainer(fromClient, command));
      copy(command.getOutput(), toClient);
      error = new String(command.getError().readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (KubernetesClientException e) {
      error = Tunnel.Transport.rootCauseMessage(e);
    } catch (IOException _) {
      // The local client has disconnected, and gets its own error.
    }
    return error.isEmpty() ? Optional.empty() : Optional.of("exec failed: " + error);
  }

  private static void copyToContainer(InputStream fromClient, ExecWatch command) {
    try (command) {
      copy(fromClient, command.getInput());
    } catch (IOException | KubernetesClientException _) {
      // One side has closed the connection.
    }
  }

  /** Flushes after every read, because the sender is waiting for a response. */
  private static void copy(InputStream from, OutputStream to) throws IOException {
    byte[] buffer = new byte[8192];
    for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
      to.write(buffer, 0, read);
      to.flush();
    }
  }
}

package dev.quorate.cli.cluster;

import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends several four-letter word commands in plaintext with a single {@code exec}, because starting
 * that takes much longer than the commands. Each connection gets the next response, so the client
 * must send the same commands in the same order.
 */
public final class BatchTransport implements Tunnel.Transport {
  /**
   * Ends each response with a zero byte. The time limit ends the script if the server is frozen.
   */
  private static final String SCRIPT =
      "for word in \"${@:3}\"; do exec 3<>\"/dev/tcp/$0/$1\" || exit; printf %s \"$word\" >&3;"
          + " response=; IFS= read -r -d '' -t \"$2\" response <&3 2>&-; (($? < 128)) || exit;"
          + " printf '%s\\0' \"$response\"; done";

  private static final int COMMAND_BYTES = 4;

  private final Supplier<ExecWatch> starter;
  private volatile ExecWatch script;

  /**
   * Creates a transport.
   *
   * @param starter starts {@link #command} in the container
   */
  public BatchTransport(Supplier<ExecWatch> starter) {
    this.starter = starter;
  }

  /** Returns a command that waits a little longer for each response than the client's timeout. */
  public static String[] command(
      String host, int port, List<FourLetterCommand> commands, Duration timeout) {
    return Stream.concat(
            Stream.of(
                "/bin/bash",
                "-c",
                SCRIPT,
                host,
                Integer.toString(port),
                Long.toString(timeout.toSeconds() + 1)),
            commands.stream().map(FourLetterCommand::text))
        .toArray(String[]::new);
  }

  @Override
  public synchronized Optional<String> carry(InputStream fromClient, OutputStream toClient) {
    String error = "";
    try {
      fromClient.skipNBytes(COMMAND_BYTES);
      if (script == null) {
        script = starter.get();
      }
      if (!copyResponse(toClient)) {
        error = new String(script.getError().readAllBytes(), StandardCharsets.UTF_8).strip();
      }
    } catch (KubernetesClientException e) {
      error = Tunnel.Transport.rootCauseMessage(e);
    } catch (IOException _) {
      // The local client has disconnected, and gets its own error.
    }
    return error.isEmpty() ? Optional.empty() : Optional.of("exec failed: " + error);
  }

  /** Returns false if the script has exited without another response. */
  private boolean copyResponse(OutputStream toClient) throws IOException {
    var response = new ByteArrayOutputStream();
    for (int next = script.getOutput().read(); next != 0; next = script.getOutput().read()) {
      if (next < 0) {
        return false;
      }
      response.write(next);
    }
    response.writeTo(toClient);
    return true;
  }

  @Override
  public void close() {
    if (script != null) {
      script.close();
    }
  }
}

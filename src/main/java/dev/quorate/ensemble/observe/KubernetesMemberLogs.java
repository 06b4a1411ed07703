package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/** Reads member logs through the Kubernetes pod log API, with one request per call. */
public record KubernetesMemberLogs(KubernetesClient client) implements MemberLogs {
  private static final String UNREADABLE = "the pod log could not be read";

  @Override
  public Probed<String> tail(String namespace, String pod) {
    return read(namespace, pod, TAIL_MAX_AGE);
  }

  @Override
  public Probed<String> recent(String namespace, String pod) {
    return read(namespace, pod, RECENT_MAX_AGE);
  }

  private Probed<String> read(String namespace, String pod, Duration age) {
    try (var log =
        client
            .pods()
            .inNamespace(namespace)
            .withName(pod)
            .inContainer(ResourceKeys.SERVER_CONTAINER)
            .sinceSeconds((int) age.toSeconds())
            .tailingLines(MAX_LINES)
            .getLogInputStream()) {
      return Probed.known(log == null ? "" : readLastLines(log));
    } catch (KubernetesClientException e) {
      return Probed.unknown(
          e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
              ? "the operator has no RBAC permission to read pod logs"
              : UNREADABLE);
    } catch (IOException _) {
      return Probed.unknown(UNREADABLE);
    }
  }

  /**
   * Keeps the last complete lines within the byte limit. The API's {@code limitBytes} option would
   * cut off the newest lines instead.
   */
  private static String readLastLines(InputStream log) throws IOException {
    byte[] previousChunk = {};
    byte[] lastChunk = log.readNBytes(MAX_BYTES);
    for (byte[] next = log.readNBytes(MAX_BYTES);
        next.length > 0;
        next = log.readNBytes(MAX_BYTES)) {
      previousChunk = lastChunk;
      lastChunk = next;
    }
    byte[] tail = Arrays.copyOf(previousChunk, previousChunk.length + lastChunk.length);
    System.arraycopy(lastChunk, 0, tail, previousChunk.length, lastChunk.length);
    int from = Math.max(0, tail.length - MAX_BYTES);
    while (from > 0 && from < tail.length && tail[from - 1] != '\n') {
      from++;
    }
    return new String(tail, from, tail.length - from, StandardCharsets.UTF_8);
  }
}

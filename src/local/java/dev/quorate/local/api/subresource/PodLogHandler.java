package dev.quorate.local.api.subresource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.http.QueryParameters;
import dev.quorate.local.api.http.ServerResponse;
import dev.quorate.local.api.request.RequestTarget;
import dev.quorate.local.api.request.StatusException;
import dev.quorate.local.api.store.ResourceStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Handles {@code kubectl logs}: streams a container's log file, with support for {@code tailLines},
 * {@code sinceSeconds} and {@code follow}.
 */
public final class PodLogHandler {
  private static final long POLL_MILLIS = 100;
  private final ResourceStore resourceStore;
  private final AtomicReference<PodRuntime> podRuntime;

  public PodLogHandler(ResourceStore resourceStore, AtomicReference<PodRuntime> podRuntime) {
    this.resourceStore = resourceStore;
    this.podRuntime = podRuntime;
  }

  /** Streams the log that the query selects. */
  public ServerResponse read(RequestTarget requestTarget, QueryParameters queryParameters) {
    String container = resolveContainer(resourceStore, requestTarget, queryParameters);
    Path file =
        podRuntime
            .get()
            .findLogFile(
                requestTarget.namespace(),
                requestTarget.name(),
                container,
                queryParameters.getBoolean("previous"))
            .orElseThrow(() -> logUnavailable(requestTarget, container, queryParameters));
    return new ServerResponse.Streaming(
        "text/plain",
        sink -> {
          try (var log = new RandomAccessFile(file.toFile(), "r")) {
            long tailOffset =
                queryParameters.getLong("tailLines").map(n -> findTailOffset(log, n)).orElse(0L);
            log.seek(
                queryParameters
                    .getLong("sinceSeconds")
                    .map(n -> findSinceOffset(file, log, n, tailOffset))
                    .orElse(tailOffset));
            sendRemaining(log, sink);
            while (queryParameters.getBoolean("follow")
                && resourceStore.find(requestTarget.id()).isPresent()) {
              Thread.sleep(POLL_MILLIS);
              sendRemaining(log, sink);
            }
          }
        });
  }

  /** Returns the container that the query names, or else the pod's first container. */
  static String resolveContainer(
      ResourceStore resourceStore, RequestTarget requestTarget, QueryParameters queryParameters) {
    ObjectNode pod =
        resourceStore
            .find(requestTarget.id())
            .orElseThrow(
                () -> StatusException.notFound(requestTarget.type(), requestTarget.name()));
    List<String> names = new ArrayList<>();
    for (String list : new String[] {"containers", "initContainers"}) {
      for (JsonNode container : pod.path("spec").path(list)) {
        names.add(container.path("name").asText());
      }
    }
    String requested =
        queryParameters.get("container").orElse(names.isEmpty() ? "" : names.getFirst());
    if (!names.contains(requested)) {
      throw StatusException.badRequest(
          "container %s is not valid for pod %s".formatted(requested, requestTarget.name()));
    }
    return requested;
  }

  private static StatusException logUnavailable(
      RequestTarget requestTarget, String container, QueryParameters queryParameters) {
    return StatusException.badRequest(
        queryParameters.getBoolean("previous")
            ? "previous terminated container \"%s\" in pod \"%s\" not found"
                .formatted(container, requestTarget.name())
            : "container \"%s\" in pod \"%s\" is waiting to start: ContainerCreating"
                .formatted(container, requestTarget.name()));
  }

  /** Returns the file offset at which the last {@code lines} lines start. */
  private static long findTailOffset(RandomAccessFile log, long lines) {
    try {
      long position = log.length();
      long remainingLines = lines;
      while (position > 0 && lines > 0) {
        log.seek(position - 1);
        boolean endOfLine = log.read() == '\n' && position < log.length();
        if (endOfLine && --remainingLines <= 0) {
          return position;
        }
        position--;
      }
      return lines == 0 ? log.length() : 0;
    } catch (IOException e) {
      return 0;
    }
  }

  /**
   * Returns the file offset of the first line of the last {@code seconds} seconds, using the
   * timestamps at the start of the lines. Lines of the start script have none, so the time of the
   * last line is that of the file.
   */
  private static long findSinceOffset(Path file, RandomAccessFile log, long seconds, long from) {
    var oldest = Instant.now().minusSeconds(seconds);
    try {
      boolean skippedOlderLines = false;
      log.seek(from);
      long lineStart = from;
      for (var line = log.readLine(); line != null; line = log.readLine()) {
        var time = parseTimestamp(line);
        if (time.isPresent() && !time.get().isBefore(oldest)) {
          return skippedOlderLines ? lineStart : from;
        }
        skippedOlderLines |= time.isPresent();
        lineStart = log.getFilePointer();
      }
      boolean isLastLineRecent = Files.getLastModifiedTime(file).toInstant().isAfter(oldest);
      return skippedOlderLines ? findTailOffset(log, isLastLineRecent ? 1 : 0) : from;
    } catch (IOException e) {
      return from;
    }
  }

  private static Optional<Instant> parseTimestamp(String line) {
    try {
      return Optional.of(Instant.parse(line.substring(0, Math.max(0, line.indexOf(' ')))));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static void sendRemaining(RandomAccessFile log, ServerResponse.Sink sink)
      throws IOException {
    byte[] buffer = new byte[64 * 1024];
    for (int read = log.read(buffer); read > 0; read = log.read(buffer)) {
      sink.send(Arrays.copyOf(buffer, read));
    }
  }
}

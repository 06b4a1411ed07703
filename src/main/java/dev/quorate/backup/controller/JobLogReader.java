package dev.quorate.backup.controller;

import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the recent lines in the log of a backup pod or a log archive pod, which contain its
 * reports. The result is empty if the log cannot be read.
 */
public record JobLogReader(KubernetesClient client) implements Function<Pod, List<String>> {
  private static final Logger LOG = LoggerFactory.getLogger(JobLogReader.class);
  private static final int MAX_LINES = 5000;

  @Override
  public List<String> apply(Pod pod) {
    try {
      var log =
          client
              .pods()
              .inNamespace(pod.getMetadata().getNamespace())
              .withName(OwnedPods.name(pod))
              .inContainer(ResourceKeys.BACKUP_CONTAINER)
              .sinceSeconds((int) ArchiveCoverage.REPORT_INTERVAL.multipliedBy(2).toSeconds())
              .tailingLines(MAX_LINES)
              .getLogInputStream();
      if (log == null) {
        return List.of();
      }
      try (var lines = new BufferedReader(new InputStreamReader(log, StandardCharsets.UTF_8))) {
        return lines.lines().toList();
      }
    } catch (KubernetesClientException | IOException | UncheckedIOException e) {
      LOG.debug("cannot read the log of pod {}: {}", OwnedPods.name(pod), e.getMessage());
      return List.of();
    }
  }
}

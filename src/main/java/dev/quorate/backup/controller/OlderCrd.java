package dev.quorate.backup.controller;

import dev.quorate.runtime.resource.StatusReporter;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.Consumer;

/** Keeps a controller working while its CRD is from an earlier release. */
final class OlderCrd {
  private OlderCrd() {}

  /** Writes a status, or the same status without a field if the CRD does not have that field. */
  static <S> void writeStatus(Consumer<S> writer, S status, String field, S statusWithoutField) {
    try {
      writer.accept(status);
    } catch (KubernetesClientException e) {
      if (!StatusReporter.isMissingFromCrd(field, e)) {
        throw e;
      }
      writer.accept(statusWithoutField);
    }
  }
}

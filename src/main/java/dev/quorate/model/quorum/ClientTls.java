package dev.quorate.model.quorum;

import dev.quorate.model.kubernetes.Labels;
import java.util.Arrays;
import java.util.Map;

/**
 * Whether a server accepts TLS from clients. That needs certificates, so every value but {@link
 * #NONE} needs a {@link TlsStage} with TLS.
 */
public enum ClientTls {
  /** Clients use plaintext, and the TLS client port is closed. */
  NONE("None"),
  /** The server follows {@code spec.tls}. */
  OPEN("Open"),
  /** {@code spec.tls} was removed. The server accepts both, and counts the sessions with TLS. */
  CLOSING("Closing");

  private final String text;

  ClientTls(String text) {
    this.text = text;
  }

  /** Returns the value of the pod annotation. */
  public String text() {
    return text;
  }

  /** Returns the value in the annotations of a pod or a pod template. */
  public static ClientTls of(Map<String, String> annotations) {
    return Arrays.stream(values())
        .filter(value -> value.text.equals(annotations.get(Labels.CLIENT_TLS)))
        .findFirst()
        .orElseGet(() -> impliedBy(TlsStage.of(annotations)));
  }

  /** Returns the value of a pod that has only the annotation for the stage. */
  public static ClientTls impliedBy(TlsStage stage) {
    return stage.usesTls() ? OPEN : NONE;
  }

  /** Returns whether the server listens on the TLS client port. */
  public boolean hasPort() {
    return this != NONE;
  }
}

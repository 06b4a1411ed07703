package dev.quorate.model.quorum;

import dev.quorate.model.kubernetes.Labels;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * A stage in switching member-to-member traffic between plaintext and TLS. A running ensemble goes
 * through the stages in order, forward or backward, because two servers can communicate only if
 * they are at most one stage apart.
 */
public enum TlsStage {
  /** Plaintext only. */
  PLAIN("Plain"),
  /** Accepts TLS and plaintext from other members, and connects in plaintext. */
  ACCEPTING("Accepting"),
  /** Connects with TLS, and still accepts TLS and plaintext. */
  DIALLING("Dialling"),
  /** TLS only. Plaintext clients are also rejected if the spec requires it. */
  REQUIRED("Required");

  private final String text;

  TlsStage(String text) {
    this.text = text;
  }

  /** Returns the value of the pod annotation. */
  public String text() {
    return text;
  }

  /**
   * Parses an annotation value. Returns empty for an unknown value, for example one written by a
   * different operator release.
   */
  public static Optional<TlsStage> parse(String text) {
    return Arrays.stream(values()).filter(stage -> stage.text.equals(text)).findFirst();
  }

  /** Returns the stage in the annotations of a pod or a pod template. */
  public static TlsStage of(Map<String, String> annotations) {
    return parse(annotations.get(Labels.TLS)).orElse(PLAIN);
  }

  /** Returns whether the server needs certificates. */
  public boolean usesTls() {
    return this != PLAIN;
  }

  /** Returns whether servers at these two stages can communicate. */
  public boolean isCompatibleWith(TlsStage other) {
    return other == this || other == next() || other == previous();
  }

  /** Returns the next stage towards TLS, or this stage if it is the last. */
  public TlsStage next() {
    return switch (this) {
      case PLAIN -> ACCEPTING;
      case ACCEPTING -> DIALLING;
      case DIALLING, REQUIRED -> REQUIRED;
    };
  }

  /** Returns the previous stage, or this stage if it is the first. */
  public TlsStage previous() {
    return switch (this) {
      case PLAIN, ACCEPTING -> PLAIN;
      case DIALLING -> ACCEPTING;
      case REQUIRED -> DIALLING;
    };
  }
}

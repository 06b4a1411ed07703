package dev.quorate.ensemble.request;

import dev.quorate.model.kubernetes.Labels;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One destructive request and how far it has come. Requests are stored as JSON, so the names of the
 * components and of the enum constants must not change.
 *
 * @param value the value of the annotation or, for a replacement, the name of the pod
 * @param since when the request entered its state
 */
public record Request(Kind kind, String value, State state, Instant since) {

  /** What the user has requested. */
  public enum Kind {
    RESTORE(Labels.RESTORE),
    RECOVERY(Labels.RECOVER_FROM),
    REPLACEMENT(Labels.REPLACE);

    private final String annotation;

    Kind(String annotation) {
      this.annotation = annotation;
    }

    /** Returns the key of the annotation that makes such a request. */
    public String annotation() {
      return annotation;
    }
  }

  /** The steps of a request, followed by the ways in which it can end. */
  public enum State {
    /** It has not started, and its time limit is running. */
    WAITING,
    /** It waits for something that the user expects, such as a maintenance window. */
    HELD,
    /** The first member starts with the chosen data, or the replaced member has left. */
    STARTED,
    /** The first member serves the chosen data, and the other members copy it. */
    SERVING,
    FINISHED,
    /** Its annotation was removed, either before it started or after it had finished. */
    CANCELED,
    EXPIRED,
    /** A recovery was requested for an ensemble that had a quorum. */
    REFUSED,
    /** The resource was created with the request, for example from a saved manifest. */
    INHERITED;

    /** Whether the request may still start. */
    public boolean isPending() {
      return this == WAITING || this == HELD;
    }

    /** Whether the request has ended, and an annotation that makes it is to be reported. */
    public boolean isVoid() {
      return this == CANCELED || this == EXPIRED || this == REFUSED || this == INHERITED;
    }
  }

  public Request {
    since = since.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Whether both are the same request, in any state. */
  public boolean isSameAs(Request other) {
    return kind == other.kind && value.equals(other.value);
  }

  Request withState(State next, Instant now) {
    return next == state ? this : new Request(kind, value, next, now);
  }
}

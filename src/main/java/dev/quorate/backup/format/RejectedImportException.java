package dev.quorate.backup.format;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Thrown when the input of an import is unusable. The message has the cause and the remedy. */
public final class RejectedImportException extends IOException {
  private static final long serialVersionUID = 1L;

  private static final String COPY_AGAIN =
      "Stop the server and copy all of its snapshot and log files again. If that does not help,"
          + " import the files of a different server of the ensemble.";

  private final String problem;

  RejectedImportException(String cause, String remedy) {
    super(cause + ". " + remedy);
    this.problem = cause;
  }

  /** Returns the message without the remedy, which applies only to an import. */
  String problem() {
    return problem;
  }

  /** Rejects files that are damaged or incomplete. */
  static RejectedImportException damaged(String cause) {
    return new RejectedImportException(cause, COPY_AGAIN);
  }

  /** Describes a failure to read or write a file, also if it has no useful message. */
  public static String describe(Exception e) {
    return switch (e) {
      case EOFException _ -> "it ends too early";
      case AccessDeniedException _ -> "permission denied for " + e.getMessage();
      case NoSuchFileException _ -> e.getMessage() + " does not exist";
      default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    };
  }
}

package dev.quorate.backup.format;

import java.io.IOException;

/**
 * Thrown when a transaction log has a gap, or does not continue at the zxid of the data that it is
 * applied to.
 */
public final class MissingTransactionsException extends IOException {
  private static final long serialVersionUID = 1L;

  public MissingTransactionsException(long last, long next) {
    super("transactions between 0x%x and 0x%x are missing".formatted(last, next));
  }
}

package dev.quorate.migration.carryover;

import dev.quorate.ensemble.validation.context.Violation;

/**
 * A setting of a source cannot be converted, and must not be ignored. The message names the field,
 * the cause and the remedy.
 */
public final class InvalidFieldException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidFieldException(String field, String cause, String remedy) {
    super(new Violation(field, cause, remedy).message());
  }
}

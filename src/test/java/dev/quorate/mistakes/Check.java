package dev.quorate.mistakes;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The situation in which a user makes the mistake of a row. */
enum Check {
  /** The resource is created with the wrong value. */
  CREATE,
  /** A running ensemble gets the wrong value. */
  EDIT,
  /** The resource is deleted, and applied again with the wrong value. */
  RECREATE,
  /** The resource is deleted, and applied again without the field. */
  OMIT;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

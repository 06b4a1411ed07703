package dev.quorate.tenant.acl;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Whether the operator created the root znode of a managed subtree or adopted an existing one. */
public enum RootZnodeOrigin {
  /** The operator created the znode. It is persistent. */
  MADE,

  /**
   * Another client created the znode. Servers do not reveal whether it is a container or TTL znode,
   * which they delete automatically.
   */
  FOUND;

  /** Parses an annotation value; empty if the value is missing or unknown. */
  public static Optional<RootZnodeOrigin> parse(String text) {
    return Arrays.stream(values()).filter(origin -> origin.text().equals(text)).findFirst();
  }

  /** Returns the annotation value. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}

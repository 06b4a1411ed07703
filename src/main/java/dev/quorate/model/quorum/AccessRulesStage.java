package dev.quorate.model.quorum;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * How far an ensemble has come toward members that enforce access rules. The stage only advances,
 * because records and revocations outlast the resources that have caused them.
 */
public enum AccessRulesStage {
  /** The ensemble has never had a user, an owned znode or restored records. */
  NONE,

  /** Members whose pods lack the enforcement restart. No record may be written yet. */
  WANTED,

  /** All members have enforced the rules, and one that cannot does not start any more. */
  REQUIRED;

  /** Returns the value in the membership ConfigMap and on the PVCs. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns {@link #NONE} for null and for an unknown text. */
  public static AccessRulesStage parse(String text) {
    return Stream.of(values()).filter(stage -> stage.text().equals(text)).findFirst().orElse(NONE);
  }
}

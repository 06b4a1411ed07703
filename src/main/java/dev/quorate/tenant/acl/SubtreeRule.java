package dev.quorate.tenant.acl;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the members enforce for the path of a ZookeeperZnode, in addition to the ACLs. If paths are
 * nested, the nearest rule at or above a znode applies to it.
 */
public enum SubtreeRule {
  /** The path has no owner, so only the ACLs apply. */
  OPEN("Open"),

  /** The path has an owner. If it is a top-level znode, only the superuser can delete it. */
  TOP("Top"),

  /**
   * Like {@link #TOP}, and a request below the path also needs its permission in the path's ACL.
   */
  EVERYTHING("Everything");

  private final String text;

  SubtreeRule(String text) {
    this.text = text;
  }

  /** Returns the text that the operator stores in a znode for the members to read. */
  public String text() {
    return text;
  }

  public static Optional<SubtreeRule> parse(String text) {
    return Stream.of(values()).filter(rule -> rule.text.equals(text)).findFirst();
  }
}

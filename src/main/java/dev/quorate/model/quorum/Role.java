package dev.quorate.model.quorum;

/**
 * The role of a member in the dynamic configuration: a voter (ZooKeeper's "participant") or an
 * observer.
 */
public enum Role {
  VOTER("participant", 1),
  OBSERVER("observer", 101);

  private final String keyword;
  private final int idOffset;

  Role(String keyword, int idOffset) {
    this.keyword = keyword;
    this.idOffset = idOffset;
  }

  /** Returns the role's keyword in a ZooKeeper server line. */
  public String keyword() {
    return keyword;
  }

  /** Returns the default ID of the member with ordinal 0. */
  public int idOffset() {
    return idOffset;
  }

  /** Returns the value of the role label, for example {@code voter}. */
  public String label() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }
}

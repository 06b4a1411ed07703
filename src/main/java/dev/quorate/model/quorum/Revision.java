package dev.quorate.model.quorum;

import dev.quorate.model.kubernetes.Labels;

/**
 * The revision that a pod runs: the hash of the configuration and pod template that it was created
 * from, and the ways in which it differs from that template. Its text form has a suffix for each.
 *
 * @param isEdited whether the pod was created from a manually edited StatefulSet
 * @param hasStaleAddresses whether its host aliases no longer reach the other members
 */
public record Revision(String hash, boolean isEdited, boolean hasStaleAddresses) {
  private static final String EDITED = "-edited";
  private static final String STALE_ADDRESSES = "-former-addresses";

  /** Reads the text form, as in the annotation {@link Labels#REVISION}. */
  public static Revision parse(String text) {
    String hash = text.replace(EDITED, "").replace(STALE_ADDRESSES, "");
    return new Revision(hash, text.contains(EDITED), text.contains(STALE_ADDRESSES));
  }

  /** Whether the pod was created from a template with this hash, whatever has happened since. */
  public boolean isFrom(String templateHash) {
    return hash.equals(templateHash);
  }

  /** Whether the pod is what a template with this hash would create now. */
  public boolean isExactly(String templateHash) {
    return isFrom(templateHash) && !isEdited && !hasStaleAddresses;
  }

  public Revision asEdited() {
    return new Revision(hash, true, hasStaleAddresses);
  }

  public Revision withStaleAddresses(boolean stale) {
    return new Revision(hash, isEdited, stale);
  }

  @Override
  public String toString() {
    return hash + (isEdited ? EDITED : "") + (hasStaleAddresses ? STALE_ADDRESSES : "");
  }
}

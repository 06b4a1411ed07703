package dev.quorate.api;

/**
 * The effect on a running ensemble when a spec field changes. A test changes every field and checks
 * the resulting objects, so each declared cost is verified.
 */
public enum Cost {
  /** No Kubernetes object changes; only the operator's behavior does. */
  NOTHING("no restart", "does not restart members"),
  /** Only objects that no server reads change. */
  LIVE("live update", "takes effect without a restart"),
  /** The revision of the pods changes. */
  ROLLING_RESTART("rolling restart", "causes a rolling restart"),
  /** Members join or leave; the remaining members keep running. */
  MEMBERSHIP_CHANGE("membership change", "adds or removes members, one at a time"),
  /** PVCs change; the members keep running. */
  VOLUME_CHANGE("volume expansion", "expands the volumes one at a time, while members run"),
  /** The volume claim templates and the existing PVCs change; the members keep running. */
  ALL_VOLUMES("live update", "updates the PVCs without a restart"),
  /** The volume claim templates change; existing PVCs do not. */
  NEW_VOLUMES("new PVCs only", "affects only new PVCs; replace a member to give it a new PVC"),
  /** All pods stop or start. */
  OUTAGE("all members stop or start", "stops or starts all members"),
  /** The change is accepted, but existing members depend on the previous value. */
  UNSAFE("not safe after the first start", "is not safe after members have started"),
  /** The API server and the operator both reject the change. */
  NEVER("not allowed", "is not allowed after creation");

  private final String label;
  private final String phrase;

  Cost(String label, String phrase) {
    this.label = label;
    this.phrase = phrase;
  }

  /** Returns the short name that the tables of the API reference show. */
  public String label() {
    return label;
  }

  /** Returns the text that follows "Changing this field" in a field's description. */
  public String phrase() {
    return phrase;
  }
}

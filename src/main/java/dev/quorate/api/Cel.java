package dev.quorate.api;

/** CEL validation rules and messages that several fields of the CRDs share. */
final class Cel {
  private Cel() {}

  /** The URL of a storage service, which may have a path but no query. */
  static final String STORAGE_URL =
      "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')";

  static final String KEYS =
      "self.all(k,"
          + " k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))";
  static final String KEYS_MESSAGE =
      "invalid label or annotation key; use letters, digits and - _ . with an optional"
          + " prefix such as example.com/";

  static final String LABEL_VALUES =
      "self.all(k, self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))";
  static final String LABEL_VALUES_MESSAGE =
      "invalid label value; use at most 63 letters, digits and - _ . and start and end"
          + " with a letter or digit";

  static final String NOT_OWNED =
      "self.all(k,"
          + " !k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*"
          + "|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))";
  static final String NOT_OWNED_MESSAGE =
      "remove the reserved keys: app.kubernetes.io/{name,component,managed-by},"
          + " controller-revision-hash, zookeeper.quorate.dev/*,"
          + " {apps,kubectl,statefulset}.kubernetes.io/*";

  static final String EVEN = " voters tolerate no more failures than ";

  /**
   * The prefix of a rule that was added after a release: a stored value stays valid as long as it
   * is unchanged. Kubernetes does this itself (validation ratcheting), but not when the operator
   * writes the status (1.30), and it warns every time.
   */
  static final String UNCHANGED = "oldSelf.hasValue() && self == oldSelf.value() || ";

  /**
   * The reason for rules on a value that may be a number or a string. With it, the API server does
   * not quote the value.
   */
  static final String FORBIDDEN = "FieldValueForbidden";

  /** Allows whitespace around the name, because the operator strips it. */
  static final String STRIPPED_NAME =
      UNCHANGED + "self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')";

  static final String OBJECT_NAME = "self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')";
  static final String OBJECT_NAME_MESSAGE =
      "invalid object name; use lowercase letters, digits, dashes and dots";
}

package dev.quorate.model.quorum;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings from which a revision was rendered. Comparing those of two revisions explains a
 * restart, but never decides one. The names are stored, so they must not change.
 *
 * @param values the hash of each setting, by its path in the spec or one of the names below
 */
public record RevisionInputs(@JsonValue SortedMap<String, String> values) {
  public static final String VERSION = "spec.version";
  public static final String IMAGE = "spec.image";
  public static final String HEAP = "spec.jvm.heap";
  public static final String CONFIG_PREFIX = "spec.config.";
  public static final String POD_PREFIX = "spec.pod.";
  public static final String TLS_STAGE = "tlsStage";
  public static final String CLIENT_TLS = "clientTls";
  public static final String SASL_STAGE = "saslStage";
  public static final String SERVER_CERTIFICATE = "serverCertificate";

  /** The parts of a pod that also depend on the operator's settings. */
  public static final String OPERATOR_DEFAULTS = "operatorDefaults";

  /** The restart annotation. A time is not hashed, so that two requests can be ordered. */
  public static final String RESTART_AT = "restartAt";

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public RevisionInputs {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  public Optional<String> restartAt() {
    return Optional.ofNullable(values.get(RESTART_AT));
  }

  public boolean usesTls() {
    return values.containsKey(TLS_STAGE);
  }

  /** Returns the names of the settings that were added, removed or changed. */
  public SortedSet<String> changedSince(RevisionInputs earlier) {
    var names = new TreeSet<>(values.keySet());
    names.addAll(earlier.values.keySet());
    names.removeIf(name -> Objects.equals(values.get(name), earlier.values.get(name)));
    return names;
  }
}

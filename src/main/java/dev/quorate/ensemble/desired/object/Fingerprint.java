package dev.quorate.ensemble.desired.object;

import dev.quorate.model.Sha256;
import java.math.BigInteger;

/**
 * Computes a short content hash, which is used in object names and as the revision that shows
 * whether a pod is outdated. Equal content must give the same hash in every operator release, or an
 * upgrade would restart members. The ten characters are valid in any Kubernetes name and contain no
 * vowels, so they spell no words.
 */
public final class Fingerprint {
  private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
  private static final int LENGTH = 10;

  private Fingerprint() {}

  /** Returns the hash of any value that can be serialized as JSON. */
  public static String of(Object content) {
    var number = new BigInteger(1, Sha256.of(CanonicalJson.toJson(content)));
    var radix = BigInteger.valueOf(ALPHABET.length());
    var text = new StringBuilder(LENGTH);
    for (int i = 0; i < LENGTH; i++) {
      var parts = number.divideAndRemainder(radix);
      text.append(ALPHABET.charAt(parts[1].intValue()));
      number = parts[0];
    }
    return text.toString();
  }
}

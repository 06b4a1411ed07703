package dev.quorate.model.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts between text values and the Base64 data of a Kubernetes Secret. */
public final class SecretData {
  private SecretData() {}

  /** Returns the decoded value, or empty if the key is missing or its value is not valid Base64. */
  public static Optional<String> decode(Map<String, String> data, String key) {
    try {
      return Optional.ofNullable(data.get(key))
          .map(text -> new String(Base64.getDecoder().decode(text), UTF_8));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Decodes all entries and skips those that are not valid Base64. */
  public static Map<String, String> decodeAll(Map<String, String> data) {
    var texts = new TreeMap<String, String>();
    data.keySet().forEach(key -> decode(data, key).ifPresent(text -> texts.put(key, text)));
    return texts;
  }

  public static Map<String, String> encode(Map<String, String> texts) {
    var data = new TreeMap<String, String>();
    texts.forEach(
        (key, text) -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    return data;
  }

  /** Removes the trailing newline that editors and {@code echo} add to a password. */
  public static String withoutLineEnd(String password) {
    return password.replaceAll("[\\r\\n]+$", "");
  }
}

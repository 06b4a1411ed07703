package dev.quorate.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One entry of the Secret with an ensemble's SASL logins. Members read the passwords at each login.
 * The key of the entry is the name in URL-safe Base64, and each line of its value is a keyword, a
 * space and a value.
 *
 * @param name the name in ACLs, which for DIGEST-MD5 is also the login
 * @param owner the ZookeeperUser, as {@code namespace/name}
 * @param revision the revision of the Secret since which the entry has this password
 * @param rotationId the rotation request that this password fulfills
 * @param password empty with Kerberos
 * @param previous the passwords that were replaced, each with the time until which it stays valid
 */
public record SaslLogin(
    String name,
    String owner,
    long revision,
    String rotationId,
    Optional<String> password,
    SortedMap<String, Instant> previous) {
  /** The key with the revision of the whole Secret. No name is encoded with a dot. */
  public static final String REVISION_KEY = "revision.txt";

  public SaslLogin {
    previous = Collections.unmodifiableSortedMap(new TreeMap<>(previous));
  }

  public static String keyOf(String name) {
    return encode(name);
  }

  /** Reads the entries from the data of the Secret, by name. Damaged entries are skipped. */
  public static SortedMap<String, SaslLogin> readAll(Map<String, String> secretData) {
    var logins = new TreeMap<String, SaslLogin>();
    SecretData.decodeAll(secretData)
        .forEach(
            (key, text) -> read(key, text).ifPresent(login -> logins.put(login.name(), login)));
    return logins;
  }

  private static Optional<SaslLogin> read(String key, String text) {
    var values = new TreeMap<String, String>();
    var previous = new TreeMap<String, Instant>();
    try {
      for (var line : text.lines().map(each -> each.split(" ", 3)).toList()) {
        if (line.length == 3) {
          previous.put(decode(line[1]), Instant.parse(line[2]));
        } else if (line.length == 2) {
          values.put(line[0], line[1]);
        }
      }
      return Optional.of(
          new SaslLogin(
              decode(key),
              values.getOrDefault("owner", ""),
              Long.parseLong(values.get("revision")),
              decode(values.getOrDefault("rotation", "")),
              Optional.ofNullable(values.get("password")).map(SaslLogin::decode),
              previous));
    } catch (IllegalArgumentException | DateTimeException _) {
      return Optional.empty();
    }
  }

  /** Returns the value of the entry. */
  public String toText() {
    var lines =
        new ArrayList<>(
            List.of("owner " + owner, "revision " + revision, "rotation " + encode(rotationId)));
    password.ifPresent(current -> lines.add("password " + encode(current)));
    previous.forEach((replaced, until) -> lines.add("password " + encode(replaced) + " " + until));
    return String.join("\n", lines) + "\n";
  }

  private static String encode(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  private static String decode(String text) {
    return new String(Base64.getUrlDecoder().decode(text), UTF_8);
  }

  @Override
  public String toString() {
    return "SaslLogin[" + name + " of " + owner + "]";
  }
}

package dev.quorate.ensemble.certificate;

import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the user's keytab and krb5.conf, and builds the copies that members mount. A member would
 * start with a wrong keytab, and fail every login.
 */
final class KerberosCredentials {
  /**
   * How long a replaced key stays. A client that reconnects uses its old ticket, and fails
   * permanently if the member lacks that key.
   */
  private static final Duration REPLACED_KEY_LIFETIME = Duration.ofDays(1);

  /** The entry of the members' Secret with the digests of the revoked keys. */
  static final String REVOKED_KEYS = "revoked-keys";

  private KerberosCredentials() {}

  /**
   * Returns the entries for the members' Secret, as Base64.
   *
   * @param source the data of the user's Secret
   * @param copy the current data of the members' Secret
   * @throws GeneralSecurityException with the cause and the remedy, if members could not use the
   *     user's Secret
   */
  static Map<String, String> copy(
      KerberosSettings settings, Map<String, String> source, Map<String, String> copy, Instant now)
      throws GeneralSecurityException {
    var keys = new ArrayList<>(currentKeys(settings.principal().toString(), source));
    var revoked = SecretData.decode(copy, REVOKED_KEYS).orElse("");
    for (var key : keys) {
      if (revoked.contains(SaslLogin.digest(key.key()))) {
        throw new GeneralSecurityException(
            "has a revoked key with version %d; use a keytab without it".formatted(key.version()));
      }
    }
    // In the copy, the time of a key is 0 while the user's keytab has it, and afterwards the time
    // at which it is removed.
    keys(copy)
        .filter(old ->
            keys.stream()
                .noneMatch(key ->
                    key.principal().equals(old.principal()) && key.version() == old.version()))
        .map(old ->
            old.time() == 0 ? old.withTime(now.plus(REPLACED_KEY_LIFETIME).getEpochSecond()) : old)
        .filter(old -> old.time() > now.getEpochSecond())
        .toList()
        .forEach(keys::add);
    var data =
        new TreeMap<>(
            SecretData.encode(Map.of(ResourceKeys.KRB5_CONF, configuration(settings, source))));
    data.put(ResourceKeys.KEYTAB, encode(keys));
    return data;
  }

  /** Returns the entries of the members' Secret that end the keys which the user has replaced. */
  static Map<String, String> revokeReplacedKeys(Map<String, String> copy) {
    var keys = keys(copy).collect(Collectors.partitioningBy(key -> key.time() == 0));
    var digests = new StringBuilder(SecretData.decode(copy, REVOKED_KEYS).orElse(""));
    keys.get(false).forEach(key -> digests.append(SaslLogin.digest(key.key())).append('\n'));
    var data = new TreeMap<>(SecretData.encode(Map.of(REVOKED_KEYS, digests.toString())));
    data.put(ResourceKeys.KEYTAB, encode(keys.get(true)));
    return keys.get(false).isEmpty() ? Map.of() : data;
  }

  private static Stream<Keytab.Entry> keys(Map<String, String> data) {
    return read(data).stream().flatMap(keytab -> keytab.entries().stream());
  }

  private static String encode(List<Keytab.Entry> keys) {
    return Base64.getEncoder().encodeToString(new Keytab(keys).toBytes());
  }

  /**
   * Describes a key type that the user's keytab has for the previous version, but lacks for the
   * newest. Only the first type matters: a KDC encrypts tickets with it, and exports it first.
   */
  static Optional<String> findMissingType(KerberosPrincipal principal, Map<String, String> copy) {
    var versions =
        keys(copy)
            .filter(key -> key.principal().equals(principal.toString()))
            .filter(key -> key.time() == 0 && key.isSupported())
            .collect(
                Collectors.groupingBy(Keytab.Entry::version, TreeMap::new, Collectors.toList()));
    var newest = versions.pollLastEntry();
    return Optional.ofNullable(versions.lastEntry())
        .map(previous -> previous.getValue().getFirst())
        .filter(first -> newest.getValue().stream().noneMatch(key -> key.type() == first.type()))
        .map(first ->
            ("has a keytab whose key version %d lacks the type %s of version %d, so logins fail if the KDC"
                    + " uses that type again; add a key of that type, or remove the old version if the KDC already uses the new one")
                .formatted(newest.getKey(), first.typeName(), first.version()));
  }

  /** Returns the versions of a principal's keys in the data of a Secret. */
  static List<Long> keyVersions(KerberosPrincipal principal, Map<String, String> data) {
    return keys(data)
        .filter(key -> key.principal().equals(principal.toString()))
        .map(Keytab.Entry::version)
        .distinct()
        .sorted()
        .toList();
  }

  private static Optional<Keytab> read(Map<String, String> data) {
    return Optional.ofNullable(data.get(ResourceKeys.KEYTAB))
        .map(Base64.getDecoder()::decode)
        .flatMap(Keytab::parse);
  }

  private static List<Keytab.Entry> currentKeys(String principal, Map<String, String> source)
      throws GeneralSecurityException {
    var entries =
        read(source)
            .orElseThrow(() ->
                new GeneralSecurityException(
                    "has no keytab file under the key keytab; create the Secret with --from-file=keytab=FILE, and do not encode the file yourself"))
            .entries();
    var own = entries.stream().filter(key -> key.principal().equals(principal)).toList();
    if (own.isEmpty()) {
      throw new GeneralSecurityException(
          "has a keytab without the principal %s; add its keys, or set spec.sasl.kerberos.principal to one that the keytab has: %s"
              .formatted(
                  principal,
                  entries.stream().map(Keytab.Entry::principal).distinct().limit(5).toList()));
    }
    long newest = own.stream().mapToLong(Keytab.Entry::version).max().orElseThrow();
    if (own.stream().noneMatch(key -> key.version() == newest && key.isSupported())) {
      throw new GeneralSecurityException(
          "has no AES key for %s with key version %d, and Java rejects weaker keys; export the keytab with aes256-cts-hmac-sha1-96"
              .formatted(principal, newest));
    }
    return own.stream().map(key -> key.withTime(0)).toList();
  }

  /**
   * Members never contact the KDC, so they need only the realm and the settings that decide which
   * tickets are accepted. Java misreads or rejects much else that MIT Kerberos accepts.
   */
  private static String configuration(KerberosSettings settings, Map<String, String> source)
      throws GeneralSecurityException {
    var provided = SecretData.decode(source, ResourceKeys.KRB5_CONF).orElse("");
    var realm = settings.principal().realm();
    // The default realm decides which principals have a short name in ACLs.
    if (!setting(provided, "default_realm", "[^\\s\"]+").orElse(realm).equals(realm)) {
      throw new GeneralSecurityException(
          "has a krb5.conf whose default realm is not the realm of the principal; set default_realm = %s, or remove the key krb5.conf"
              .formatted(realm));
    }
    var text = new StringBuilder("[libdefaults]\n  default_realm = " + realm + "\n");
    setting(provided, "clockskew", "[0-9]{1,9}")
        .ifPresent(seconds -> text.append("  clockskew = " + seconds + "\n"));
    setting(provided, "allow_weak_crypto", "true|yes")
        .ifPresent(_ -> text.append("  allow_weak_crypto = true\n"));
    return text.toString();
  }

  private static Optional<String> setting(String krb5Conf, String name, String valuePattern) {
    return Pattern.compile("(?m)^\\h*" + name + "\\h*=\\h*\"?(" + valuePattern + ")(?![^\\s\"])")
        .matcher(krb5Conf)
        .results()
        .map(match -> match.group(1))
        .findFirst();
  }
}

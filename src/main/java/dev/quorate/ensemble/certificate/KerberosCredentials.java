package dev.quorate.ensemble.certificate;

import dev.quorate.model.KerberosPrincipal;
import dev.quorate.model.KerberosSettings;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.SecretData;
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

  private static final Pattern DEFAULT_REALM =
      Pattern.compile("(?m)^\\s*default_realm\\s*=\\s*\"?([^\\s\"]+)");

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
    // In the copy, the time of a key is 0 while the user's keytab has it, and afterwards the time
    // at which it is removed.
    read(copy).stream()
        .flatMap(keytab -> keytab.entries().stream())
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
    data.put(ResourceKeys.KEYTAB, Base64.getEncoder().encodeToString(new Keytab(keys).toBytes()));
    return data;
  }

  /** Returns the versions of a principal's keys in the data of a Secret. */
  static List<Long> keyVersions(KerberosPrincipal principal, Map<String, String> data) {
    return read(data).stream()
        .flatMap(keytab -> keytab.entries().stream())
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
   * Java fails on an include whose path does not exist, and a pod has none of the files of the
   * user's machine.
   */
  private static String configuration(KerberosSettings settings, Map<String, String> source)
      throws GeneralSecurityException {
    var text =
        SecretData.decode(source, ResourceKeys.KRB5_CONF)
            .orElse("")
            .replace("\uFEFF", "")
            .replace("\r\n", "\n")
            .replaceAll("(?m)^\\s*include(dir)?\\s.*$", "");
    var realm = DEFAULT_REALM.matcher(text);
    if (!realm.find() || !realm.group(1).equals(settings.principal().realm())) {
      throw new GeneralSecurityException(
          "has no krb5.conf with the realm of the principal as its default; add the key krb5.conf with default_realm = %s under [libdefaults]"
              .formatted(settings.principal().realm()));
    }
    return text;
  }
}

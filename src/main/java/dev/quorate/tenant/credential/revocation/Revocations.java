package dev.quorate.tenant.credential.revocation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.SaslLogin;
import dev.quorate.tenant.credential.UserIdentity;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The immutable record of an ensemble's revoked credentials, with one {@link Revocation} for each
 * user name. Every password, certificate subject and Kerberos principal is checked against it
 * before it reaches an ACL or the members. The record stores <em>fingerprints</em>, which are short
 * hashes of the logins. It also keeps the JSON of each entry, so that a change parses and formats
 * only the entries that it affects.
 */
public final class Revocations {
  public static final Revocations NONE = new Revocations("", Map.of());

  private static final ObjectMapper JSON = new ObjectMapper();

  private final String clusterNamespace;
  private final SortedMap<String, String> texts;
  private final SortedMap<String, Revocation> entries = new TreeMap<>();
  private final Set<String> fingerprints = new HashSet<>();

  /** Parses the entries, which are given as JSON by user name. */
  public Revocations(String clusterNamespace, Map<String, String> texts) {
    this(clusterNamespace, texts, name -> parse(texts.get(name)));
  }

  private Revocations(
      String clusterNamespace, Map<String, String> texts, Function<String, Revocation> parser) {
    this.clusterNamespace = clusterNamespace;
    this.texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    for (var name : texts.keySet()) {
      var entry = parser.apply(name);
      entries.put(name, entry);
      fingerprints.addAll(entry.logins());
      fingerprints.addAll(entry.principals());
    }
  }

  /** Parses only the entries that differ from this record. */
  public Revocations withTexts(Map<String, String> next) {
    if (texts.equals(next)) {
      return this;
    }
    return new Revocations(
        clusterNamespace,
        next,
        name -> next.get(name).equals(texts.get(name)) ? of(name) : parse(next.get(name)));
  }

  private static Revocation parse(String text) {
    try {
      return text.startsWith("{") ? JSON.readValue(text, Revocation.class) : Revocation.UNKNOWN;
    } catch (JsonProcessingException _) {
      // The copy in the ensemble or the user's Secret completes a damaged entry.
      return Revocation.UNKNOWN;
    }
  }

  public SortedMap<String, String> texts() {
    return texts;
  }

  public boolean isEmpty() {
    return texts.isEmpty();
  }

  public boolean contains(String name) {
    return texts.containsKey(name);
  }

  public Revocation of(String name) {
    return entries.getOrDefault(name, Revocation.UNKNOWN);
  }

  /** Checks the entries of all users, because a chosen SASL login can move to a different user. */
  public boolean isRevoked(String login) {
    return !fingerprints.isEmpty() && fingerprints.contains(Revocation.fingerprint(login));
  }

  /** Saves hashing: a user without an entry can share only a SASL login with a revoked user. */
  public boolean hasRevokedLogin(UserIdentity user) {
    boolean hasEntry = contains(user.name());
    for (var login : user.logins()) {
      if ((hasEntry || UserIdentity.isSasl(login)) && isRevoked(login)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the password was revoked for this name, with either type of user. */
  public boolean isPasswordRevoked(String name, String password) {
    return isRevoked(UserIdentity.passwordLogin(name, password))
        || isRevoked(saslPassword(name, SaslLogin.digest(password)));
  }

  /** Returns the login under which a digest from the members' Secret is recorded. */
  public static String saslPassword(String name, String digest) {
    return "password:" + name + ":" + digest;
  }

  /** Returns such a login for each current, replaced and revoked password of a SASL entry. */
  public static Stream<String> saslPasswords(SaslLogin login) {
    // The revoked copy lists the digests of all three kinds.
    return login.revoke(/* revocationId= */ "").lifecycle().revoked().stream()
        .map(digest -> saslPassword(login.name(), digest));
  }

  /**
   * Returns whether the user may have been revoked without getting an entry. Earlier releases
   * stored the name of the namespace in that case.
   */
  public boolean mayOmit(String name) {
    return !contains(name) && contains(namespaceOf(name));
  }

  public boolean isTenant(String name) {
    return !namespaceOf(name).equals(clusterNamespace);
  }

  private static String namespaceOf(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Sets the entry of a user. Merging it with itself limits the number of its logins. */
  public Revocations with(String name, Revocation entry) {
    return change(List.of(name), _ -> entry.merge(entry));
  }

  private Revocations change(Collection<String> names, Function<String, Revocation> changed) {
    var next = new TreeMap<>(texts);
    names.forEach(name -> next.put(name, format(changed.apply(name))));
    return withTexts(next);
  }

  public List<String> find(Predicate<Revocation> filter) {
    return entries.entrySet().stream()
        .filter(entry -> filter.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the names of the users that have left the ensemble, and whose entry matches. */
  public List<String> findDeparted(Predicate<Departure> filter) {
    return find(
        entry -> !entry.departure().equals(Departure.NONE) && filter.test(entry.departure()));
  }

  /** Returns the departed user of each SASL name that no user has had since. */
  public Map<String, String> departedSaslOwners() {
    var owners = new TreeMap<String, String>();
    entries.forEach(
        (name, entry) -> entry.departure().saslNames().forEach(sasl -> owners.put(sasl, name)));
    return owners;
  }

  /** Returns the fingerprints that the members must deny, each with the time of its revocation. */
  public Map<String, Long> deniedSince() {
    var times = new HashMap<String, Long>();
    for (var entry : entries.values()) {
      entry.deniedFingerprints().forEach(each -> times.merge(each, entry.revokedAt(), Math::max));
    }
    return times;
  }

  /** Returns the fingerprints that were readmitted, each with the time. A denial still wins. */
  public Map<String, Long> readmittedAt() {
    var times = new HashMap<String, Long>();
    for (var entry : entries.values()) {
      entry.readmitted().forEach((each, time) -> times.merge(each, time, Math::max));
    }
    return times;
  }

  /** Records that a user of this name has credentials again. */
  public Revocations withPresentUser(String name) {
    return of(name).departure().absent() ? with(name, of(name).withPresentUser()) : this;
  }

  /**
   * Makes a SASL name usable again.
   *
   * @param owner the user whose entry records this if no entry denies the name
   */
  public Revocations readmit(String owner, String login, Instant now) {
    var fingerprint = Revocation.fingerprint(login);
    var denying = find(entry -> entry.deniedFingerprints().anyMatch(fingerprint::equals));
    return change(
        denying.isEmpty() ? List.of(owner) : denying, name -> of(name).readmit(login, now));
  }

  /** Records that revocations are in effect, except those that have changed since. */
  public Revocations confirm(List<String> names, Revocations checked) {
    var unchanged = names.stream().filter(name -> of(name).equals(checked.of(name))).toList();
    return change(unchanged, name -> of(name).confirmed());
  }

  /** Adds what only a different copy of the record has. */
  public Revocations merge(Revocations other) {
    var different =
        other.texts.keySet().stream()
            .filter(name -> !other.texts.get(name).equals(texts.get(name)));
    return change(different.toList(), name -> of(name).merge(other.of(name)));
  }

  /** Merges two versions of one entry, given as JSON. */
  public static String mergeTexts(String first, String second) {
    return format(parse(first).merge(parse(second)));
  }

  private static String format(Revocation entry) {
    ObjectNode json = JSON.valueToTree(entry);
    if (entry.departure().equals(Departure.NONE)) {
      json.remove("departure");
    }
    return entry.equals(Revocation.UNKNOWN) ? "" : json.toString();
  }
}

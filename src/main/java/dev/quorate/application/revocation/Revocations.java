package dev.quorate.application.revocation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.application.tree.UserIdentity;
import dev.quorate.model.SaslLogin;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The record of an ensemble's revoked credentials. Every password, certificate subject and Kerberos
 * principal is checked against it before it reaches an ACL or the members.
 */
public final class Revocations {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_LOGINS_PER_USER = 100;
  private static final int MAX_BYTES_PER_TENANT = 32 * 1024;
  private static final int MAX_BYTES_FOR_TENANTS = 384 * 1024;

  /** Both a Secret and a znode can have about 1 MiB. */
  private static final int MAX_BYTES = 512 * 1024;

  private final String clusterNamespace;
  private final SortedMap<String, String> texts;
  private final Set<String> fingerprints = new HashSet<>();
  private final SortedMap<String, Revocation> departed = new TreeMap<>();

  /**
   * Parses the record.
   *
   * @param texts the entries as JSON, by user name
   */
  public Revocations(String clusterNamespace, Map<String, String> texts) {
    this.clusterNamespace = clusterNamespace;
    this.texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    for (var name : texts.keySet()) {
      var entry = of(name);
      fingerprints.addAll(entry.logins());
      fingerprints.addAll(entry.principals());
      if (!entry.departure().equals(Departure.NONE)) {
        departed.put(name, entry);
      }
    }
  }

  SortedMap<String, String> texts() {
    return texts;
  }

  public boolean contains(String name) {
    return texts.containsKey(name);
  }

  public Revocation of(String name) {
    try {
      var text = texts.getOrDefault(name, "");
      return text.startsWith("{") ? JSON.readValue(text, Revocation.class) : Revocation.UNKNOWN;
    } catch (JsonProcessingException _) {
      // The copy in the ensemble or the user's Secret completes a damaged entry.
      return Revocation.UNKNOWN;
    }
  }

  /** Checks the entries of all users, because a chosen SASL login can move to a different user. */
  public boolean isRevoked(String login) {
    return !fingerprints.isEmpty() && fingerprints.contains(Revocation.fingerprint(login));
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

  /**
   * Returns the logins under which all passwords of an entry of the members' Secret are recorded.
   */
  public static Stream<String> saslPasswords(SaslLogin login) {
    return login.revoke("").lifecycle().revoked().stream()
        .map(digest -> saslPassword(login.name(), digest));
  }

  /** Returns whether the record has no more space for the namespace of this user. */
  public boolean isFull(String name) {
    var namespace = namespaceOf(name);
    return namespace.equals(clusterNamespace)
        ? size("") >= MAX_BYTES
        : size("") >= MAX_BYTES_FOR_TENANTS || size("." + namespace) >= MAX_BYTES_PER_TENANT;
  }

  /**
   * Returns whether the user may have been revoked without getting an entry. Earlier releases
   * stored the name of the namespace in that case.
   */
  public boolean mayOmit(String name) {
    return !contains(name) && (isFull(name) || contains(namespaceOf(name)));
  }

  private static String namespaceOf(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private int size(String nameSuffix) {
    return texts.entrySet().stream()
        .filter(entry -> entry.getKey().endsWith(nameSuffix))
        .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
        .sum();
  }

  /** In a full record, new logins replace the user's oldest ones, and no user is added. */
  public Revocations with(String name, Revocation entry) {
    if (isFull(name) && !contains(name)) {
      return this;
    }
    var next = new TreeMap<>(texts);
    next.put(name, format(entry.merge(entry, maxLogins(name))));
    return new Revocations(clusterNamespace, next);
  }

  private int maxLogins(String name) {
    return contains(name) && isFull(name) ? of(name).logins().size() : MAX_LOGINS_PER_USER;
  }

  /** Returns the names of the users that have left the ensemble, and whose entry matches. */
  public List<String> findDeparted(Predicate<Departure> filter) {
    return departed.keySet().stream()
        .filter(name -> filter.test(departed.get(name).departure()))
        .toList();
  }

  /** Returns the departed user of each SASL name that no user has had since. */
  public Map<String, String> departedSaslOwners() {
    var owners = new TreeMap<String, String>();
    departed.forEach(
        (name, entry) -> entry.departure().saslNames().forEach(sasl -> owners.put(sasl, name)));
    return owners;
  }

  /** Records that a user has credentials, so its name and logins belong to no departed user. */
  public Revocations withUser(UserIdentity user) {
    var next = new TreeMap<>(texts);
    departed.forEach((name, entry) ->
        next.put(name, format(entry.withUser(name.equals(user.name()), user.logins()))));
    return next.equals(texts) ? this : new Revocations(clusterNamespace, next);
  }

  /** Returns whether {@link #withUser} would change the record. */
  public boolean listsAsDeparted(UserIdentity user) {
    return !withUser(user).texts.equals(texts);
  }

  /** Makes a Kerberos principal usable again. */
  public Revocations withoutPrincipal(String login) {
    var next = new TreeMap<>(texts);
    next.replaceAll((name, _) -> format(of(name).withoutPrincipal(login)));
    return new Revocations(clusterNamespace, next);
  }

  /** Adds what only a different copy of the record has. */
  Revocations merge(Revocations other) {
    var next = new TreeMap<>(texts);
    other.texts.forEach((name, text) -> {
      if (!text.equals(texts.get(name))) {
        next.put(name, format(of(name).merge(other.of(name), maxLogins(name))));
      }
    });
    return new Revocations(clusterNamespace, next);
  }

  private static String format(Revocation entry) {
    ObjectNode json = JSON.valueToTree(entry);
    if (entry.departure().equals(Departure.NONE)) {
      json.remove("departure");
    }
    return entry.equals(Revocation.UNKNOWN) ? "" : json.toString();
  }
}

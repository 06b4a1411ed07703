package dev.quorate.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.model.kubernetes.SecretData;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One entry of the Secret with an ensemble's SASL logins. Members read the passwords at each login.
 * The key of the entry is the name in URL-safe Base64, and each line of its value is a keyword, a
 * space and a value.
 *
 * @param name the name in ACLs, which for DIGEST-MD5 is also the login
 * @param owner the ZookeeperUser, as {@code namespace/name}
 * @param revision the revision of the Secret since which the entry has this password
 * @param rotationId the rotation request that this password fulfills
 * @param password empty with Kerberos, and if the login has ended
 * @param previous the passwords that were replaced, each with the time until which it stays valid
 */
public record SaslLogin(
    String name,
    String owner,
    long revision,
    String rotationId,
    Optional<String> password,
    SortedMap<String, Instant> previous,
    Lifecycle lifecycle) {
  /** The key with the revision of the whole Secret. No name is encoded with a dot. */
  public static final String REVISION_KEY = "revision.txt";

  private static final int MAX_REVOKED_PASSWORDS = 20;
  private static final int MAX_REQUEST_ID_LENGTH = 64;

  /** How far a login is in its life. */
  public enum State {
    /** The members or the user's Secret may not have the password yet. */
    PENDING,
    ACTIVE,
    /** The user has a different login now. The entry still shows whose ACL entries to replace. */
    RETIRED,
    /** Like {@link #RETIRED}, but a Kerberos principal stays unusable until it is rotated. */
    REVOKED
  }

  /**
   * The lines that only the operator reads.
   *
   * @param ownerUid empty in entries of earlier releases
   * @param revocationId the last revocation request that was applied
   * @param revoked the digests of the last revoked passwords, the newest first
   */
  public record Lifecycle(String ownerUid, State state, String revocationId, List<String> revoked) {
    public Lifecycle {
      revoked = List.copyOf(revoked);
    }
  }

  public SaslLogin {
    previous = Collections.unmodifiableSortedMap(new TreeMap<>(previous));
  }

  public static String keyOf(String name) {
    return encode(name);
  }

  /** Returns the form in which an entry stores the value of an annotation of any length. */
  public static String requestId(String annotation) {
    return annotation.length() <= MAX_REQUEST_ID_LENGTH ? annotation : digest(annotation);
  }

  /** Returns whether the owner may have this login in ACLs. */
  public boolean isValid() {
    return lifecycle.state() == State.PENDING || lifecycle.state() == State.ACTIVE;
  }

  public boolean wasRevoked(String candidate) {
    return lifecycle.revoked().contains(digest(candidate));
  }

  /** Returns a copy in the given state. A login that has ended has no passwords. */
  public SaslLogin withState(State state) {
    return with(
        new Lifecycle(lifecycle.ownerUid(), state, lifecycle.revocationId(), lifecycle.revoked()));
  }

  /** Returns a copy without passwords, which remembers them so that they cannot be set again. */
  public SaslLogin revoke(String revocationId) {
    var digests =
        Stream.concat(password.stream(), previous.keySet().stream()).map(SaslLogin::digest);
    var revoked =
        Stream.concat(digests, lifecycle.revoked().stream()).limit(MAX_REVOKED_PASSWORDS).toList();
    return with(new Lifecycle(lifecycle.ownerUid(), State.REVOKED, revocationId, revoked));
  }

  public SaslLogin withRevision(long next) {
    return new SaslLogin(name, owner, next, rotationId, password, previous, lifecycle);
  }

  public SaslLogin withRotationId(String id) {
    return new SaslLogin(name, owner, revision, id, password, previous, lifecycle);
  }

  private SaslLogin with(Lifecycle next) {
    var login = new SaslLogin(name, owner, revision, rotationId, password, previous, next);
    return login.isValid()
        ? login
        : new SaslLogin(name, owner, revision, rotationId, Optional.empty(), new TreeMap<>(), next);
  }

  /**
   * Reads the entries from the data of the Secret, by name. Only the damaged lines of an entry are
   * skipped, because members still accept its other passwords.
   */
  public static SortedMap<String, SaslLogin> readAll(Map<String, String> secretData) {
    var logins = new TreeMap<String, SaslLogin>();
    SecretData.decodeAll(secretData)
        .forEach((key, text) ->
            parse(() -> decode(key))
                .filter(name -> keyOf(name).equals(key))
                .ifPresent(name -> logins.put(name, read(name, text))));
    return logins;
  }

  private static SaslLogin read(String name, String text) {
    var values = new TreeMap<String, String>();
    var previous = new TreeMap<String, Instant>();
    for (var line : text.lines().map(each -> each.split(" ", 3)).toList()) {
      if (line.length == 3) {
        parse(() -> Map.of(decode(line[1]), Instant.parse(line[2]))).ifPresent(previous::putAll);
      } else if (line.length == 2) {
        values.put(line[0], line[1]);
      }
    }
    return new SaslLogin(
        name,
        values.getOrDefault("owner", ""),
        parse(() -> Long.parseLong(values.get("revision"))).orElse(0L),
        decode(values, "rotation").orElse(""),
        decode(values, "password"),
        previous,
        new Lifecycle(
            values.getOrDefault("uid", ""),
            parse(() -> State.valueOf(values.getOrDefault("state", ""))).orElse(State.ACTIVE),
            decode(values, "revocation").orElse(""),
            Arrays.stream(values.getOrDefault("revoked", "").split(",", -1))
                .filter(digest -> !digest.isEmpty())
                .toList()));
  }

  private static <T> Optional<T> parse(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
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
    Stream.of(
            "uid " + lifecycle.ownerUid(),
            "state " + (lifecycle.state() == State.ACTIVE ? "" : lifecycle.state().name()),
            "revocation " + encode(lifecycle.revocationId()),
            "revoked " + String.join(",", lifecycle.revoked()))
        .filter(line -> !line.endsWith(" "))
        .forEach(lines::add);
    return String.join("\n", lines) + "\n";
  }

  /** Returns the form in which an entry stores a revoked password. */
  public static String digest(String text) {
    return PasswordDigest.of("", text).substring(1);
  }

  private static String encode(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  private static Optional<String> decode(Map<String, String> values, String keyword) {
    return Optional.ofNullable(values.get(keyword)).flatMap(text -> parse(() -> decode(text)));
  }

  private static String decode(String text) {
    return new String(Base64.getUrlDecoder().decode(text), UTF_8);
  }

  @Override
  public String toString() {
    return "SaslLogin[" + name + " of " + owner + "]";
  }
}

package dev.quorate.tenant.credential;

import dev.quorate.api.UserType;
import dev.quorate.model.PasswordDigest;
import dev.quorate.zookeeper.znode.AclEntry;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The identity of a ZookeeperUser in ACLs: its name and its logins, each in the form {@code
 * scheme:id}. The name includes the namespace, so that a user cannot impersonate a user of another
 * namespace. The static methods build and parse these names and logins.
 *
 * @param currentLogin the login of the credentials in the user's Secret
 * @param logins all valid logins; there are several during a rotation and for one day after it
 * @param isSettled whether ACLs drop the user's entries that are not in {@code logins}; until then,
 *     they keep them, because applications may use a password that no Secret lists
 */
public record UserIdentity(
    String name, String currentLogin, SortedSet<String> logins, boolean isSettled) {
  private static final String X509_SCHEME = "x509";
  private static final String DIGEST_SCHEME = "digest";
  private static final String SASL_SCHEME = "sasl";
  private static final String SUBJECT_PREFIX = "CN=";

  /** What follows the name in a certificate after a revocation. No name has an underscore. */
  static final String SUBJECT_SUFFIX_PATTERN = "_[0-9a-f]{8}";

  private static final Pattern SUBJECT_SUFFIX = Pattern.compile(SUBJECT_SUFFIX_PATTERN + "$");
  private static final Pattern NAME =
      Pattern.compile("[a-z0-9][-.a-z0-9]{0,62}[.~][a-z0-9][-a-z0-9]{0,62}");
  private static final String REVOKED_DIGEST = ":revoked";
  private static final int MAX_COMMON_NAME_LENGTH = 64;
  private static final int MAX_ABBREVIATION_LENGTH = 55;

  public UserIdentity {
    logins = Collections.unmodifiableSortedSet(new TreeSet<>(logins));
  }

  /** Returns a random suffix, which distinguishes new certificates from revoked ones. */
  public static String newSubjectSuffix() {
    return "_" + UUID.randomUUID().toString().substring(0, 8);
  }

  /** Returns the name that identifies a user in certificates and in password authentication. */
  public static String nameOf(ResourceID user) {
    return user.getName() + "." + user.getNamespace().orElse("");
  }

  public static ResourceID toResourceId(String name) {
    int end = name.lastIndexOf('.');
    return new ResourceID(name.substring(0, Math.max(end, 0)), name.substring(end + 1));
  }

  /**
   * Returns the identity of a user whose credentials are revoked and not replaced yet. No password
   * matches its login, which keeps the user's permissions in the ACLs for the next credentials.
   */
  public static UserIdentity revoked(String name) {
    var login = DIGEST_SCHEME + ":" + name + REVOKED_DIGEST;
    return new UserIdentity(name, login, new TreeSet<>(List.of(login)), /* isSettled= */ true);
  }

  /** Returns whether this is the entry of a {@link #revoked} user, which no client can use. */
  public static boolean isPlaceholder(AclEntry entry) {
    return entry.scheme().equals(DIGEST_SCHEME) && entry.id().endsWith(REVOKED_DIGEST);
  }

  /** Returns whether a ZookeeperUser in any namespace could have this name or abbreviation. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  public boolean isRevoked() {
    return equals(revoked(name));
  }

  /** Returns the logins that are revoked permanently. A SASL name can be used again. */
  public List<String> revocableLogins() {
    return isRevoked() ? List.of() : logins.stream().filter(login -> !isSasl(login)).toList();
  }

  /** Returns whether this is a well-formed password or certificate login of the named user. */
  public static boolean isLoginOf(String name, String login) {
    return login.matches(Pattern.quote(DIGEST_SCHEME + ":" + name + ":") + "[A-Za-z0-9+/=]{1,28}")
        || List.of(certificateLogin(name), certificateLogin(abbreviate(name)))
            .contains(withoutSuffix(login));
  }

  private static String withoutSuffix(String subject) {
    return SUBJECT_SUFFIX.matcher(subject).replaceFirst("");
  }

  /** Returns the common name of a user's certificate, whose length RFC 5280 limits. */
  public static String commonName(String name, String suffix) {
    return (name.length() + suffix.length() > MAX_COMMON_NAME_LENGTH ? abbreviate(name) : name)
        + suffix;
  }

  /** Shortens a long name so that a suffix fits into a certificate. No real name has a tilde. */
  public static String abbreviate(String name) {
    if (name.length() <= MAX_ABBREVIATION_LENGTH) {
      return name;
    }
    var digest = Base64.getDecoder().decode(PasswordDigest.of("", name).substring(1));
    return (name.substring(0, 22) + "~" + HexFormat.of().formatHex(digest))
        .substring(0, MAX_ABBREVIATION_LENGTH);
  }

  public static String certificateLogin(String commonName) {
    return X509_SCHEME + ":" + SUBJECT_PREFIX + commonName;
  }

  public static String passwordLogin(String name, String password) {
    return DIGEST_SCHEME + ":" + PasswordDigest.of(name, password);
  }

  public static String saslLogin(String aclName) {
    return SASL_SCHEME + ":" + aclName;
  }

  public static boolean isSasl(String login) {
    return login.startsWith(SASL_SCHEME + ":");
  }

  public static UserType typeOf(String login) {
    if (isSasl(login)) {
      return UserType.SASL;
    }
    return isCertificate(login) ? UserType.CERTIFICATE : UserType.PASSWORD;
  }

  public static boolean isCertificate(String login) {
    return login.startsWith(X509_SCHEME + ":");
  }

  /** Returns the user name, or its abbreviation, in the entry of a password or certificate. */
  public static Optional<String> findUserName(AclEntry entry) {
    var id = entry.id();
    return switch (entry.scheme()) {
      case X509_SCHEME ->
          id.startsWith(SUBJECT_PREFIX)
              ? Optional.of(withoutSuffix(id.substring(SUBJECT_PREFIX.length())))
              : Optional.empty();
      case DIGEST_SCHEME -> Optional.of(id.contains(":") ? id.substring(0, id.indexOf(':')) : id);
      default -> Optional.empty();
    };
  }

  /** Returns a copy for which it is unknown which logins the ACLs accept. */
  public UserIdentity withoutLogins() {
    return new UserIdentity(
        name, currentLogin, Collections.emptySortedSet(), /* isSettled= */ false);
  }

  /** Returns the current login for display, without the password digest. */
  public String toDisplayString() {
    return typeOf(currentLogin) == UserType.PASSWORD ? DIGEST_SCHEME + ":" + name : currentLogin;
  }
}

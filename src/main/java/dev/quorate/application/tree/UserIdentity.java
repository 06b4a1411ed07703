package dev.quorate.application.tree;

import dev.quorate.api.UserType;
import dev.quorate.model.PasswordDigest;
import dev.quorate.zookeeper.AclEntry;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The identity of a ZookeeperUser in ACLs: its name and its logins, each in the form {@code
 * scheme:id}. The name includes the namespace, so that a user cannot impersonate a user of another
 * namespace.
 *
 * @param currentLogin the login of the credentials in the user's Secret
 * @param logins all valid logins; there are several during a rotation and for one day after it
 * @param isSettled whether all other logins of this user can be removed from ACLs
 */
public record UserIdentity(
    String name, String currentLogin, SortedSet<String> logins, boolean isSettled) {
  private static final String X509_SCHEME = "x509";
  private static final String DIGEST_SCHEME = "digest";
  private static final String SASL_SCHEME = "sasl";
  private static final String SUBJECT_PREFIX = "CN=";

  public UserIdentity {
    logins = Collections.unmodifiableSortedSet(new TreeSet<>(logins));
  }

  /** Returns the name that identifies a user in certificates and in password authentication. */
  public static String nameOf(ResourceID user) {
    return user.getName() + "." + user.getNamespace().orElse("");
  }

  /** Returns the resource that a name belongs to. */
  public static ResourceID toResourceId(String name) {
    int end = name.lastIndexOf('.');
    return new ResourceID(name.substring(0, end), name.substring(end + 1));
  }

  public static String certificateLogin(String name) {
    return X509_SCHEME + ":" + SUBJECT_PREFIX + name;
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

  /** Returns the type of user that has this kind of login. */
  public static UserType typeOf(String login) {
    if (isSasl(login)) {
      return UserType.SASL;
    }
    return isCertificate(login) ? UserType.CERTIFICATE : UserType.PASSWORD;
  }

  public static boolean isCertificate(String login) {
    return login.startsWith(X509_SCHEME + ":");
  }

  /** Returns the user name in an ACL entry; empty if the entry cannot belong to a ZookeeperUser. */
  static Optional<String> findUserName(AclEntry entry) {
    var id = entry.id();
    return switch (entry.scheme()) {
      case X509_SCHEME ->
          Optional.of(id)
              .filter(i -> i.startsWith(SUBJECT_PREFIX))
              .map(i -> i.substring(SUBJECT_PREFIX.length()));
      case DIGEST_SCHEME -> Optional.of(id.split(":", 2)[0]);
      case SASL_SCHEME -> Optional.of(id);
      default -> Optional.empty();
    };
  }

  /** Returns a copy for which it is unknown which logins the ACLs accept. */
  UserIdentity withoutLogins() {
    return new UserIdentity(name, currentLogin, Collections.emptySortedSet(), false);
  }

  /** Returns the current login for display, without the password digest. */
  public String toDisplayString() {
    return typeOf(currentLogin) == UserType.PASSWORD ? DIGEST_SCHEME + ":" + name : currentLogin;
  }
}

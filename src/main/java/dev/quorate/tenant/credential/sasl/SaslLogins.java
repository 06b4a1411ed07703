package dev.quorate.tenant.credential.sasl;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.SaslLogin;
import dev.quorate.tenant.credential.UserIdentity;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The entries of the Secret from which the members of an ensemble get the SASL logins. All
 * namespaces share that Secret, so tenants can use only part of its space.
 *
 * @param isForeign whether a Secret of that name exists, but does not belong to the ensemble
 */
public record SaslLogins(SortedMap<String, SaslLogin> byName, boolean isForeign) {

  public static final SaslLogins NONE = new SaslLogins(Collections.emptySortedMap(), false);

  /** The revision of a new password until its write assigns one. No member has reached it. */
  public static final long UNASSIGNED_REVISION = 9_999_999_999_999L;

  private static final int MAX_BYTES_PER_TENANT = 64 * 1024;

  /** Leaves the rest of the 1 MiB that a Secret can have to the ensemble's namespace. */
  private static final int MAX_BYTES_FOR_TENANTS = 768 * 1024;

  /** Returns the text by which an entry names its user. */
  public static String ownerOf(ZookeeperUser user) {
    return EnsembleLookup.format(ResourceID.fromResource(user));
  }

  /** The reverse of {@link #ownerOf}. */
  public static ResourceID toResourceId(String owner) {
    int separator = owner.indexOf('/');
    return new ResourceID(
        owner.substring(separator + 1), owner.substring(0, Math.max(separator, 0)));
  }

  /** Returns the entries of a user, including those that have ended. */
  public Stream<SaslLogin> of(ZookeeperUser user) {
    var owner = ownerOf(user);
    return byName.values().stream().filter(login -> login.owner().equals(owner));
  }

  /** Returns whether the user has a valid login, given as {@code sasl:name}. */
  public boolean confirms(ZookeeperUser user, String login) {
    return of(user)
        .anyMatch(entry -> entry.isValid() && UserIdentity.saslLogin(entry.name()).equals(login));
  }

  /**
   * Returns whether the entry of a user outside the ensemble's namespace stays within the limits.
   */
  public boolean hasRoomFor(SaslLogin login, String namespace) {
    var all = new TreeMap<>(byName);
    var old = all.put(login.name(), login);
    var own = all.values().stream().filter(other -> other.owner().startsWith(namespace + "/"));
    return (old != null && size(login) <= size(old))
        || (own.mapToInt(SaslLogins::size).sum() <= MAX_BYTES_PER_TENANT
            && all.values().stream().mapToInt(SaslLogins::size).sum() <= MAX_BYTES_FOR_TENANTS);
  }

  private static int size(SaslLogin login) {
    return SaslLogin.keyOf(login.name()).length() + login.toText().length();
  }
}

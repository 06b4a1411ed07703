package dev.quorate.tenant.acl;

import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.AclEntry;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The first few deleted or replaced ZookeeperUsers whose credentials are still in the ACLs of a
 * subtree. A walk collects them, so that the Protected condition can report them.
 *
 * @param departed the names of the users that no longer exist, or that the spec no longer names
 * @param recreated the names of the users with a login that their Secret does not list, such as the
 *     password of an earlier user with the same name
 */
public record RemainingAccess(List<String> departed, List<String> recreated) {
  public static final RemainingAccess NONE = new RemainingAccess(List.of(), List.of());

  private static final int MAX_USERS = 10;

  public RemainingAccess {
    departed = departed.stream().distinct().sorted().limit(MAX_USERS).toList();
    recreated = recreated.stream().distinct().sorted().limit(MAX_USERS).toList();
  }

  /** Returns a copy that includes the entry's user if it is departed or recreated. */
  public RemainingAccess plus(AclEntry entry, AclPolicy policy, UserIdentities users) {
    var name = policy.findUserName(entry, users).orElse("");
    if (UserIdentity.isPlaceholder(entry)) {
      return this;
    }
    if (hasDeparted(name, policy, users)) {
      return departed.contains(name) ? this : new RemainingAccess(with(departed, name), recreated);
    }
    boolean isUnlisted =
        users.find(name).filter(user -> !isOwnLogin(user, entry.identity())).isPresent();
    return isUnlisted ? new RemainingAccess(departed, with(recreated, name)) : this;
  }

  /** A Sasl user also has a certificate, which its client adds to ACLs with the scheme auth. */
  private static boolean isOwnLogin(UserIdentity user, String login) {
    return user.logins().contains(login)
        || (UserIdentity.isSasl(user.currentLogin()) && UserIdentity.isCertificate(login));
  }

  private static List<String> with(List<String> names, String name) {
    return Stream.concat(names.stream(), Stream.of(name)).toList();
  }

  private static boolean hasDeparted(String name, AclPolicy policy, UserIdentities users) {
    if (!UserIdentity.isName(name)) {
      return false;
    }
    boolean hadGrant = policy.admits(name) || policy.otherUsers().former().contains(name);
    boolean hasCredentials = users.find(name).isPresent();
    if (hasCredentials) {
      return hadGrant && policy.hasReplaced(name);
    }
    // Without an owner, the operator does not decide who belongs in the ACLs.
    return hadGrant
        || (SubtreeOwnership.isUser(policy.owner()) && !users.existing().contains(name));
  }

  /**
   * Adds these users to a Protected condition, with the commands that end their access.
   *
   * @param dismissed the current value of the annotation {@code revoke-users}
   * @param successors the recreated users that share their certificate subject with a predecessor,
   *     each with the time at which it got that subject
   */
  public ConditionValue addTo(
      ConditionValue protection,
      ResourceID znode,
      Set<String> dismissed,
      Map<String, Instant> successors) {
    var parts = new ArrayList<String>();
    // Only a user that was never revoked keeps unlisted logins, so any request is a new one.
    recreated.forEach(
        name -> parts.add(describeEarlier(name, "work for up to a day", "earlier-credentials")));
    successors.forEach((name, time) ->
        parts.add(
            describeEarlier(
                name,
                "have the same certificate subject, and work while their CA is trusted",
                "before-" + time.getEpochSecond())));
    if (!departed.isEmpty()) {
      var all = new TreeSet<>(dismissed);
      all.addAll(departed);
      parts.add(
          "deleted or replaced users still have access: %s; to end it, run: %s"
              .formatted(String.join(", ", departed), dismissCommand(znode, all)));
    }
    if (parts.isEmpty()) {
      return protection;
    }
    var gap = ConditionValue.ofFalse(Reason.UNGRANTED_ACCESS, String.join("; ", parts));
    var both = TreeWalkResult.withGap(protection, gap);
    // Open znodes are often intended, and must not hide this reason.
    return both.reason() == Reason.OPEN_NODES ? gap.withMessage(both.message()) : both;
  }

  private static String dismissCommand(ResourceID znode, Collection<String> names) {
    return ShellLine.format(
        "kubectl annotate --overwrite zkznode %s -n %s %s=%s",
        znode.getName(),
        znode.getNamespace().orElseThrow(),
        Labels.REVOKE_USERS,
        String.join(",", names));
  }

  /** The {@code request} is the value that the message suggests for {@code revoke-at}. */
  private static String describeEarlier(String name, String validity, String request) {
    var user = UserIdentity.toResourceId(name);
    var namespace = user.getNamespace().orElseThrow();
    return ("earlier credentials of ZookeeperUser %s/%s %s; to revoke them together with its current"
            + " ones, after which the application must restart, run: %s")
        .formatted(
            namespace,
            user.getName(),
            validity,
            ShellLine.format(
                "kubectl annotate --overwrite zkuser %s -n %s %s=%s",
                user.getName(), namespace, Labels.REVOKE_AT, request));
  }
}

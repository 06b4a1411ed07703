package dev.quorate.tenant.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that no user loses access unexpectedly and that no znode loses its last owner. */
class AclPolicyTest {
  private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
  private static final Instant TOMORROW = NOW.plus(Duration.ofHours(25));
  private static final Set<Permission> READ = Set.of(Permission.READ);
  private static final AclEntry EVERYBODY = AclEntry.forAnyone(Permission.ALL);
  private static final AclEntry UNMANAGED = new AclEntry("digest", "ann:x", Permission.ALL);
  private static final String OWNER = "orders.shop";
  private static final AclEntry CERTIFICATE = certificate(OWNER, Permission.ALL);
  private static final UserIdentities CERTIFICATES =
      userIdentities(
          userIdentity(OWNER, true, "x509:CN=" + OWNER),
          userIdentity("next.shop", true, "x509:CN=next.shop"));

  private static AclEntry certificate(String name, Set<Permission> permissions) {
    return new AclEntry("x509", "CN=" + name, permissions);
  }

  private static UserIdentity userIdentity(String name, boolean settled, String... logins) {
    return new UserIdentity(name, logins[0], new TreeSet<>(List.of(logins)), settled);
  }

  private static UserIdentities userIdentities(UserIdentity... identities) {
    return UserIdentities.of(
        Arrays.stream(identities)
            .collect(
                Collectors.toMap(UserIdentity::name, user -> user, (a, _) -> a, TreeMap::new)));
  }

  /** Returns the owner with the given password digests. */
  private static UserIdentities passwords(boolean settled, String... digests) {
    var logins = Arrays.stream(digests).map(d -> "digest:" + OWNER + ":" + d);
    return userIdentities(userIdentity(OWNER, settled, logins.toArray(String[]::new)));
  }

  private static AclEntry digest(String digest) {
    return new AclEntry("digest", OWNER + ":" + digest, Permission.ALL);
  }

  private static AclPolicy policy(String owner, boolean protectsAll) {
    return policy(SubtreeOwnership.of(owner), Map.of(), Set.of(), protectsAll, NOW);
  }

  private static AclPolicy policy(
      SubtreeOwnership subtreeOwnership,
      Map<String, Set<Permission>> access,
      Set<String> revoked,
      boolean protectsAll,
      Instant now) {
    return new AclPolicy(
            subtreeOwnership.owner(),
            new TreeMap<>(access),
            new TreeSet<>(revoked),
            Collections.emptySortedSet(),
            Collections.emptySortedSet(),
            protectsAll,
            new AclPolicy.OtherUsers(
                protectsAll, Set.of(), Set.of("gone.bi", "sasl:gone"), Set.of()))
        .withOwnership(subtreeOwnership, now);
  }

  @Test
  void newRootGrantsAccessOnlyToTheOwner() {
    assertThat(policy(OWNER, false).aclForNewRoot(CERTIFICATES)).containsExactly(CERTIFICATE);
  }

  @Test
  void subtreeWithoutOwnerIsOpenToEverybody() {
    var policy =
        policy(
            SubtreeOwnership.of(SubtreeOwnership.EVERYBODY),
            Map.of(OWNER, READ),
            Set.of(),
            false,
            NOW);

    assertThat(policy.aclForNewRoot(CERTIFICATES)).contains(EVERYBODY);
  }

  @Test
  void existingEntriesAreKeptByDefault() {
    var policy = policy(OWNER, false);

    assertThat(policy.aclForRoot(List.of(EVERYBODY, UNMANAGED), CERTIFICATES))
        .contains(EVERYBODY, UNMANAGED);
    assertThat(policy.aclForDescendant(List.of(EVERYBODY), CERTIFICATES))
        .containsExactly(EVERYBODY);
  }

  @Test
  void protectEverythingRemovesOnlyEntriesThatMatchEverybody() {
    var addresses = new AclEntry("ip", "0.0.0.0/0", Permission.ALL);

    assertThat(
            policy(OWNER, true)
                .aclForDescendant(List.of(EVERYBODY, addresses, UNMANAGED), CERTIFICATES))
        .containsExactly(UNMANAGED, CERTIFICATE);
  }

  @Test
  void protectEverythingRemovesTheEntriesOfExistingAndFormerUsersWithoutAGrant() {
    var acl =
        List.of(
            certificate("next.shop", READ),
            certificate("gone.bi_0123abcd", READ),
            new AclEntry("sasl", "gone", READ),
            UNMANAGED);

    assertThat(policy(OWNER, true).aclForDescendant(acl, CERTIFICATES))
        .containsExactly(UNMANAGED, CERTIFICATE);
    assertThat(policy(OWNER, false).aclForDescendant(acl, CERTIFICATES)).isEqualTo(acl);
  }

  /** A chosen login or the name of a Kerberos principal can look like the name of a user. */
  @Test
  void saslEntryBelongsToTheUserThatHasRegisteredIt() {
    var acl = List.of(new AclEntry("sasl", "next.shop", Permission.ALL));
    var byName = CERTIFICATES.byName();
    var kerberos = new UserIdentities(byName, byName.keySet(), Map.of(), false, _ -> false);
    var chosen =
        new UserIdentities(byName, byName.keySet(), Map.of("next.shop", OWNER), true, _ -> false);

    assertThat(policy(OWNER, false).aclForDescendant(acl, kerberos)).isEqualTo(acl);
    assertThat(policy(OWNER, false).aclForDescendant(acl, chosen)).containsExactly(CERTIFICATE);
  }

  @Test
  void protectEverythingWithoutAnOwnerIsRejected() {
    assertThatThrownBy(() -> policy(SubtreeOwnership.EVERYBODY, true))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aclsContainBothPasswordsDuringARotation() {
    var changing = passwords(false, "old", "new");
    var policy = policy(OWNER, false);

    assertThat(policy.aclForDescendant(List.of(digest("old"), EVERYBODY), changing))
        .containsExactlyInAnyOrder(digest("old"), digest("new"), EVERYBODY);
    assertThat(policy.aclForDescendant(List.of(digest("new")), changing)).contains(digest("old"));
  }

  /** Removing the password entries immediately would lock out the running application. */
  @Test
  void aclsContainCertificateAndPasswordDuringASwitch() {
    var both =
        userIdentities(userIdentity(OWNER, false, "x509:CN=" + OWNER, "digest:" + OWNER + ":old"));

    assertThat(policy(OWNER, false).aclForRoot(List.of(digest("old")), both))
        .containsExactlyInAnyOrder(digest("old"), CERTIFICATE);
    assertThat(policy(OWNER, false).aclForDescendant(List.of(digest("old")), CERTIFICATES))
        .containsExactly(CERTIFICATE);
  }

  @Test
  void previousPasswordIsRemovedAfterItsGracePeriod() {
    assertThat(
            policy(OWNER, false).aclForDescendant(List.of(digest("old")), passwords(true, "new")))
        .containsExactly(digest("new"));
    assertThat(
            policy(OWNER, false).aclForDescendant(List.of(digest("old")), passwords(false, "new")))
        .containsExactly(digest("old"), digest("new"));
  }

  /** A reader could otherwise fill the ACLs of others by changing its password again and again. */
  @Test
  void aclKeepsOnlyAFewLoginsThatTheUserNoLongerLists() {
    var acl = IntStream.range(0, 50).mapToObj(i -> digest("old" + i)).toList();

    assertThat(policy(OWNER, false).aclForDescendant(acl, passwords(false, "new", "old49")))
        .hasSize(12)
        .contains(digest("new"), digest("old49"));
  }

  /** Another namespace may have a user with a similar name. */
  @Test
  void nameWithTheSamePrefixIsADifferentUser() {
    var other = new AclEntry("digest", "orders.shop2:x", Permission.ALL);

    assertThat(policy(OWNER, true).aclForRoot(List.of(other), passwords(true, "new")))
        .contains(other);
  }

  @Test
  void onlyTheRevokedUserIsRemoved() {
    var reports = certificate("reports.bi", READ);
    var policy = policy(SubtreeOwnership.of(OWNER), Map.of(), Set.of("reports.bi"), false, NOW);

    assertThat(policy.aclForRoot(List.of(reports, UNMANAGED), CERTIFICATES))
        .contains(UNMANAGED)
        .doesNotContain(reports);
  }

  /** Otherwise only the reader would be left, and no client could write. */
  @Test
  void subtreeThatLosesItsOwnerBecomesOpenToEverybody() {
    var reports = certificate("reports.bi", READ);
    var subtreeOwnership = SubtreeOwnership.of(OWNER).withOwner(SubtreeOwnership.EVERYBODY, NOW);
    var policy = policy(subtreeOwnership, Map.of("reports.bi", READ), Set.of(OWNER), false, NOW);

    assertThat(policy.aclForRoot(List.of(CERTIFICATE, reports), CERTIFICATES)).contains(EVERYBODY);
    assertThat(policy.aclForRoot(List.of(CERTIFICATE), CERTIFICATES)).contains(EVERYBODY);
  }

  @Test
  void newAndPreviousOwnerShareAccessForADay() {
    var next = certificate("next.shop", Permission.ALL);
    var subtreeOwnership = SubtreeOwnership.of(OWNER).withOwner("next.shop", NOW);
    var today = policy(subtreeOwnership, Map.of(), Set.of(OWNER), false, NOW);
    var tomorrow = policy(subtreeOwnership, Map.of(), Set.of(OWNER), false, TOMORROW);

    for (var acl : List.of(List.of(CERTIFICATE), List.of(next))) {
      assertThat(today.aclForDescendant(acl, CERTIFICATES))
          .containsExactlyInAnyOrder(CERTIFICATE, next);
    }
    assertThat(today.aclForRoot(List.of(CERTIFICATE), CERTIFICATES)).contains(CERTIFICATE, next);
    assertThat(tomorrow.aclForRoot(List.of(CERTIFICATE), CERTIFICATES)).containsExactly(next);
    assertThat(tomorrow.aclForDescendant(List.of(CERTIFICATE, UNMANAGED), CERTIFICATES))
        .containsExactlyInAnyOrder(next, UNMANAGED);
  }

  @Test
  void openSubtreeStaysOpenForADayAfterAnOwnerIsSet() {
    var subtreeOwnership = SubtreeOwnership.of(SubtreeOwnership.EVERYBODY).withOwner(OWNER, NOW);

    assertThat(
            policy(subtreeOwnership, Map.of(), Set.of(), false, NOW)
                .aclForRoot(List.of(EVERYBODY), CERTIFICATES))
        .containsExactlyInAnyOrder(EVERYBODY, CERTIFICATE);
    assertThat(
            policy(subtreeOwnership, Map.of(), Set.of(), false, TOMORROW)
                .aclForRoot(List.of(EVERYBODY), CERTIFICATES))
        .containsExactly(CERTIFICATE);
  }

  /** An operator that has not reconciled its users yet must not write ACLs without them. */
  @Test
  void nothingIsRevokedWhileTheOwnerIsUnknown() {
    var subtreeOwnership = SubtreeOwnership.of(SubtreeOwnership.EVERYBODY).withOwner(OWNER, NOW);
    var noUsers = UserIdentities.of(Collections.emptySortedMap());

    assertThat(
            policy(subtreeOwnership, Map.of(), Set.of("reports.bi"), true, TOMORROW)
                .aclForRoot(List.of(EVERYBODY, certificate("reports.bi", READ)), noUsers))
        .containsExactly(EVERYBODY, certificate("reports.bi", READ));
  }

  static IntStream seeds() {
    return IntStream.range(0, 200);
  }

  /** For any ACL, the result contains the owner, and applying the policy again changes nothing. */
  @ParameterizedTest
  @MethodSource("seeds")
  void policyAlwaysGrantsTheOwnerAndIsIdempotent(int seed) {
    var random = new Random(seed);
    var entries = new ArrayList<AclEntry>();
    for (var entry : List.of(EVERYBODY, UNMANAGED, digest("old"), digest("new"), digest("older"))) {
      if (random.nextBoolean()) {
        entries.add(entry);
      }
    }
    var userIdentities = passwords(random.nextBoolean(), "new");
    var policy = policy(OWNER, random.nextBoolean());

    var top = policy.aclForRoot(entries, userIdentities);
    assertThat(top).contains(digest("new"));
    assertThat(AclPolicy.isEquivalent(policy.aclForRoot(top, userIdentities), top)).isTrue();
    var below = policy.aclForDescendant(entries, userIdentities);
    assertThat(AclPolicy.isEquivalent(policy.aclForDescendant(below, userIdentities), below))
        .isTrue();
    assertThat(below.isEmpty()).isEqualTo(entries.isEmpty() && !policy.protectsAll());
    if (entries.contains(UNMANAGED)) {
      assertThat(below).contains(UNMANAGED);
    }
  }
}

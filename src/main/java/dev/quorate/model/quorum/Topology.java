package dev.quorate.model.quorum;

import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The planner's decisions about the current step, such as replica counts, membership and the use of
 * TLS. The desired Kubernetes objects are rendered from it and the {@link Ensemble}.
 *
 * @param voterReplicas the replicas of the voters' StatefulSet; follows the configured members, not
 *     the desired ones
 * @param observerReplicas the replicas of the observers' StatefulSet
 * @param servers the server lines of the membership ConfigMap: a superset of the committed members
 * @param formed whether the ensemble has ever had a serving quorum; from then on, no member may
 *     bootstrap with an empty database
 * @param maxUnavailable the value for the PDB: 1, or 0 while evicting a voter is unsafe, for
 *     example without a quorum, while a voter joins or is removed, or while an unsynced voter's pod
 *     is still ready
 * @param addresses the IP addresses that Kubernetes has assigned to the voters' per-member Services
 * @param podDnsMode what the DNS names of the voters' pods should resolve to
 */
public record Topology(
    int voterReplicas,
    int observerReplicas,
    List<ServerLine> servers,
    boolean formed,
    int maxUnavailable,
    SortedMap<MemberId, String> addresses,
    Security security,
    StoredData data,
    PodDnsMode podDnsMode) {
  public Topology {
    servers = List.copyOf(servers);
    addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
  }

  /**
   * How new pods protect their ports.
   *
   * @param tls the step of the switch between plaintext and TLS that new pods run with
   * @param clientTls whether new pods accept TLS from clients
   * @param auth the SASL stage of new pods, and what they do with the credentials of adopted
   *     servers
   */
  public record Security(TlsStage tls, ClientTls clientTls, AuthStage auth, Set<Flag> flags) {
    public static final Security NONE =
        new Security(TlsStage.PLAIN, ClientTls.NONE, AuthStage.NONE, Set.of());

    /** A property of the members or their clients. */
    public enum Flag {
      /** Members present a separate certificate to clients. */
      SERVER_CERTIFICATE,
      /** Clients read trusted CAs from a PKCS12 trust store instead of a PEM file. */
      TRUST_STORE,
      /** The AdminServer binds to loopback unless the spec overrides it. */
      ADMIN_ON_LOOPBACK,
      /** An existing pod rejects plaintext clients. */
      TLS_ONLY_MEMBER,
      /** An existing pod or pod template is not {@link ClientTls#OPEN}. */
      CLIENT_TLS_INCOMPLETE,
      /** The only voter does not require TLS yet, and is never restarted for that. */
      AWAITS_RESTART_FOR_TLS,
      /** That voter's next pod requires TLS, although the running one is at an earlier stage. */
      SKIPS_TLS_STAGES,
      /** Members still trust additional CAs while TLS is being disabled. */
      KEEPS_CLIENT_CAS,
      /** The ensemble needs members that enforce access rules. */
      WANTS_ACCESS_RULES,
      /** A member that cannot enforce access rules does not start. */
      REQUIRES_ACCESS_RULES
    }

    public boolean has(Flag flag) {
      return flags.contains(flag);
    }

    /** Returns a copy in which the flag is set or cleared. */
    public Security with(Flag flag, boolean isSet) {
      var changed = new TreeSet<>(flags);
      if (isSet) {
        changed.add(flag);
      } else {
        changed.remove(flag);
      }
      return new Security(tls, clientTls, auth, Collections.unmodifiableSet(changed));
    }

    /** Returns whether every member accepts TLS from clients, so that clients may rely on it. */
    public boolean acceptsTlsClients() {
      return has(Flag.TLS_ONLY_MEMBER)
          || (clientTls == ClientTls.OPEN
              && tls.compareTo(TlsStage.DIALLING) >= 0
              && !has(Flag.CLIENT_TLS_INCOMPLETE));
    }
  }

  /**
   * What is known about the data on the volumes.
   *
   * @param history the ID of the history (one lineage of the ensemble's data) that volumes must
   *     belong to; empty until a recovery or in-place restore starts a new one
   * @param restoring whether an in-place restore is in progress
   * @param awaitsSecondVoter whether a new ensemble has one voter only because it restores a backup
   * @param previousVersion the version to return to if the desired one is withdrawn; empty once the
   *     desired one stays
   * @param lastRunningVersion the oldest ZooKeeper version among the members when a member last
   *     responded
   * @param needsEmptyConfirmation whether the members without data must stop and confirm that
   */
  public record StoredData(
      Optional<String> history,
      boolean restoring,
      boolean awaitsSecondVoter,
      Optional<ZooKeeperVersion> previousVersion,
      Optional<ZooKeeperVersion> lastRunningVersion,
      boolean needsEmptyConfirmation,
      MemberRecords memberRecords) {
    public static final StoredData UNKNOWN =
        new StoredData(
            Optional.empty(),
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            false,
            MemberRecords.NONE);
  }

  /** Returns a copy whose PDB allows no eviction of a voter. */
  public Topology withoutEvictions() {
    return new Topology(
        voterReplicas, observerReplicas, servers, formed, 0, addresses, security, data, podDnsMode);
  }

  /**
   * Returns a copy without the per-member Service addresses, in which DNS names resolve to the
   * pods. It is used for the pod templates if the operator cannot confirm the cluster domain,
   * because a pod might then resolve its own name to its Service.
   */
  public Topology withoutAddresses() {
    return new Topology(
        voterReplicas,
        observerReplicas,
        servers,
        formed,
        maxUnavailable,
        Collections.emptySortedMap(),
        security,
        data,
        PodDnsMode.POD_ADDRESS);
  }

  /** Returns a copy that has reached at least this stage. */
  public Topology advanceAccessRules(AccessRulesStage stage) {
    return with(
        switch (stage) {
          case NONE -> security;
          case WANTED -> security.with(Security.Flag.WANTS_ACCESS_RULES, true);
          case REQUIRED -> security.with(Security.Flag.REQUIRES_ACCESS_RULES, true);
        });
  }

  /** Returns a copy whose pods are at a different TLS stage. */
  public Topology withTls(TlsStage stage) {
    return with(new Security(stage, security.clientTls(), security.auth(), security.flags()));
  }

  private Topology with(Security changed) {
    return new Topology(
        voterReplicas,
        observerReplicas,
        servers,
        formed,
        maxUnavailable,
        addresses,
        changed,
        data,
        podDnsMode);
  }

  public AccessRulesStage accessRules() {
    if (security.has(Security.Flag.REQUIRES_ACCESS_RULES)) {
      return AccessRulesStage.REQUIRED;
    }
    return security.has(Security.Flag.WANTS_ACCESS_RULES)
        ? AccessRulesStage.WANTED
        : AccessRulesStage.NONE;
  }

  public List<MemberId> voterIds() {
    return ServerLine.voterIds(servers);
  }

  public TlsStage tls() {
    return security.tls();
  }

  public ClientTls clientTls() {
    return security.clientTls();
  }

  public AuthStage auth() {
    return security.auth();
  }

  /** Returns the replica count of the StatefulSet of a role. */
  public int replicas(Role role) {
    return role == Role.OBSERVER ? observerReplicas : voterReplicas;
  }
}

package dev.quorate.model.kubernetes;

import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.EnsembleOrigin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the names of all Kubernetes objects, DNS names and server lines of one ensemble from the
 * name of its resource.
 *
 * @param origin affects the names: the members of an ensemble that the operator has taken over
 *     ({@code spec.adopt}) keep the DNS names of their previous headless Service
 */
public record ResourceNames(
    String namespace, String cluster, String clusterDomain, EnsembleOrigin origin) {

  /** Creates the names of an ensemble that the operator creates itself. */
  public ResourceNames(String namespace, String cluster, String clusterDomain) {
    this(namespace, cluster, clusterDomain, EnsembleOrigin.CREATED_BY_OPERATOR);
  }

  /**
   * Returns the names that the ensemble would have if it were adopted instead of created by the
   * operator, or the reverse.
   */
  public ResourceNames withAdoptionToggled() {
    var other = Optional.of(Adoption.FROM_PRAVEGA).filter(_ -> !isAdopted());
    return new ResourceNames(
        namespace,
        cluster,
        clusterDomain,
        new EnsembleOrigin(serverIdMapping(), other, origin.migration()));
  }

  /**
   * Returns whether the ensemble already ran under this name and the operator took over its pods
   * and volumes.
   */
  public boolean isAdopted() {
    return origin.adoption().isPresent();
  }

  public ServerIdMapping serverIdMapping() {
    return origin.numbering();
  }

  /**
   * Returns the pod selector of the members' Services. Pods of an adopted StatefulSet keep the
   * labels of its selector, and some of those have values that differ from the operator's, so fewer
   * labels are used for them.
   */
  public Map<String, String> memberSelector() {
    return origin.isAdoptedStatefulSet()
        ? Labels.clusterSelector(cluster)
        : Labels.commonLabels(cluster);
  }

  /** Returns {@code namespace/name}. */
  public String qualifiedName() {
    return namespace + "/" + cluster;
  }

  public String votersStatefulSet() {
    return cluster;
  }

  public String observersStatefulSet() {
    return cluster + "-observer";
  }

  public String statefulSet(Role role) {
    return role == Role.VOTER ? votersStatefulSet() : observersStatefulSet();
  }

  public String membersService() {
    return cluster + (isAdopted() ? "-headless" : "-members");
  }

  public String clientService() {
    return cluster + "-client";
  }

  public String observerClientService() {
    return observersStatefulSet() + "-client";
  }

  public String revisionConfigMap(String revision) {
    return revisionConfigMapPrefix() + revision;
  }

  public String revisionConfigMapPrefix() {
    return cluster + "-config-";
  }

  public String membershipConfigMap() {
    return cluster + "-membership";
  }

  /** Whether this is the name of a ConfigMap or Secret that the operator writes for the members. */
  public boolean isMountedByMembers(String name) {
    return name.startsWith(revisionConfigMapPrefix())
        || List.of(
                membershipConfigMap(),
                superuserSecret(),
                tlsSecret(),
                saslUsersSecret(),
                credentialsSecret())
            .contains(name);
  }

  /** The history of the requests that discard data. It exists after the first such request. */
  public String requestsConfigMap() {
    return cluster + "-requests";
  }

  /** The last spec that the operator has accepted. */
  public String acceptedSpecConfigMap() {
    return cluster + "-accepted-spec";
  }

  public String connectionConfigMap() {
    return cluster + "-connection";
  }

  public String superuserSecret() {
    return cluster + "-superuser";
  }

  /** Returns the Secret with the previous superuser passwords that members may still have. */
  public String oldSuperuserPasswordsSecret() {
    return cluster + "-old-superuser-passwords";
  }

  /**
   * Returns the Secret with the checked copies of the credentials that the user provides for
   * members.
   */
  public String credentialsSecret() {
    return cluster + "-member-auth";
  }

  /** Returns the Secret with the SASL logins of the ZookeeperUsers. */
  public String saslUsersSecret() {
    return cluster + "-sasl-users";
  }

  /** Returns the name of the Secret with the objects that the rollback of an adoption restores. */
  public String rollbackSecret() {
    return cluster + "-rollback";
  }

  /** Returns the name of the Secret with the CA private keys. No pod mounts it. */
  public String caSecret() {
    return cluster + "-ca";
  }

  /** Returns the name of the Secret with the certificates of the members and the operator. */
  public String tlsSecret() {
    return cluster + "-tls";
  }

  /** Returns the name of the Secret with a client certificate for applications. */
  public String clientTlsSecret() {
    return cluster + "-client-tls";
  }

  /**
   * Returns the name of the cert-manager Certificate and of the Secret that cert-manager writes for
   * it.
   */
  public String serverCertificate() {
    return cluster + "-server-tls";
  }

  /**
   * Returns the name of the pod that checks a backup before the members are stopped for a restore.
   */
  public String restoreTrialPod() {
    return cluster + "-restore-trial";
  }

  public String pdb() {
    return cluster;
  }

  public String networkPolicy() {
    return cluster + "-members";
  }

  public String serviceAccount() {
    return cluster;
  }

  /**
   * Returns the name of a member's pod, which is also its host name. A server of a source ensemble
   * has no pod and is named {@code server.<id>}.
   */
  public String pod(MemberId id) {
    int ordinal = serverIdMapping().ordinal(id);
    return ordinal < 0 ? "server." + id : statefulSet(id.role()) + "-" + ordinal;
  }

  /**
   * Returns the name of the Service that routes to one member. Its IP address stays the same when
   * the pod is replaced.
   */
  public String memberService(MemberId id) {
    return statefulSet(id.role()) + "-member-" + serverIdMapping().ordinal(id);
  }

  /**
   * Returns the name of the EndpointSlice that resolves the DNS names of the voters' pods to their
   * per-member Services.
   */
  public String stableAddressSlice() {
    return membersService() + "-lasting";
  }

  /** Returns the name of the Service that exposes one member outside the Kubernetes cluster. */
  public String externalService(MemberId id) {
    return cluster + "-outside-" + serverIdMapping().ordinal(id);
  }

  /** Returns the DNS domain of the members' host names. */
  public String membersDomain() {
    return membersService() + "." + namespace + ".svc." + clusterDomain;
  }

  /** Returns the fully qualified DNS name of a member, which stays the same across restarts. */
  public String host(MemberId id) {
    return pod(id) + "." + membersDomain();
  }

  /**
   * Returns whether a server line has the host name of the operator-managed member with the same
   * ID.
   */
  public boolean isManaged(ServerLine server) {
    return server.host().equals(host(server.id())) || hasShortHostName(server);
  }

  /**
   * Returns whether a server line names an adopted member as some charts do: by its pod and its
   * Service, without the cluster domain.
   */
  public boolean hasShortHostName(ServerLine server) {
    String podAndService = pod(server.id()) + "." + membersService();
    return isAdopted()
        && Stream.of("", "." + namespace, "." + namespace + ".svc")
            .anyMatch(suffix -> server.host().equals(podAndService + suffix));
  }

  /** Replaces a short host name, for which members have no host alias, with the full one. */
  public ServerLine withFullHostName(ServerLine server) {
    return hasShortHostName(server) ? server.withHost(host(server.id())) : server;
  }

  /**
   * Like {@link #isManaged}, but ignores the cluster domain, which may have changed since the line
   * was written.
   */
  public boolean isManagedInAnyDomain(ServerLine server) {
    return hasShortHostName(server)
        || server
            .host()
            .startsWith("%s.%s.%s.svc.".formatted(pod(server.id()), membersService(), namespace));
  }

  /** Returns the default server line of an operator-managed member. */
  public ServerLine serverLine(MemberId id, Role role) {
    return ServerLine.of(id, host(id), role);
  }

  /**
   * Returns a member's server line in the format that most configured managed members have. The
   * ensemble therefore keeps its original format, even if a single line was edited.
   */
  public ServerLine serverLine(MemberId id, Role role, List<ServerLine> configured) {
    var managed = configured.stream().filter(this::isManagedInAnyDomain).toList();
    long withoutPorts = managed.stream().filter(ServerLine::lacksClientPorts).count();
    var line = serverLine(id, role);
    if (2 * withoutPorts > managed.size()) {
      return line.withoutClientPorts();
    }
    // The probes of the previous owner connect to localhost, which matters if the adoption is
    // rolled back.
    long onWildcardAddress =
        managed.stream().filter(s -> s.equals(s.withWildcardClientAddress())).count();
    return isAdopted() && 2 * onWildcardAddress > managed.size()
        ? line.withWildcardClientAddress()
        : line;
  }

  /** Returns the {@code host:port} of the client Service. */
  public String endpoint() {
    return endpoint(clientService());
  }

  /**
   * Returns the {@code host:port} of the Service of one member, which does not depend on the pod's
   * address.
   */
  public String endpoint(MemberId id) {
    return endpoint(memberService(id));
  }

  private String endpoint(String service) {
    return "%s.%s.svc.%s:%d".formatted(service, namespace, clusterDomain, ServerLine.CLIENT_PORT);
  }

  /** Replaces the port of an endpoint with the TLS client port. */
  public static String toTlsEndpoint(String endpoint) {
    return endpoint.replaceFirst(":\\d+$", ":" + ServerLine.TLS_CLIENT_PORT);
  }

  /** Returns the name of a member's PVC for a PVC template. */
  public String pvc(String template, MemberId id) {
    return template + "-" + pod(id);
  }

  /** Returns the IDs of the voters with the lowest ordinals. */
  public List<MemberId> firstVoterIds(int count) {
    return serverIdMapping().idsOfOrdinalRange(Role.VOTER, 0, count);
  }

  /** Returns the command with which a user deletes all PVCs of the ensemble, and so its data. */
  public String deletePvcsCommand() {
    return ShellLine.format(
        "kubectl delete pvc -l %s=%s -n %s", Labels.CLUSTER, cluster, namespace);
  }
}

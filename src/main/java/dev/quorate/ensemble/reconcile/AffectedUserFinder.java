package dev.quorate.ensemble.reconcile;

import dev.quorate.api.TlsClients;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.resource.StatusConditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the {@code ZookeeperUser}s that a change of the TLS or SASL settings would lock out, or
 * that the first members of a recreated ensemble would not know. Users are listed only in these
 * situations. They are listed from the API server, because the user controller may not have started
 * yet.
 *
 * @param namespaces the namespaces that the operator watches
 */
record AffectedUserFinder(KubernetesClient client, Set<String> namespaces) {
  private static final Duration MAX_WAIT_FOR_LOGINS = Duration.ofMinutes(1);

  static AffectedUserFinder of(Context<ZookeeperCluster> context) {
    var configuration = context.getControllerConfiguration();
    return new AffectedUserFinder(
        context.getClient(),
        configuration.getInformerConfig().getEffectiveNamespaces(configuration));
  }

  /**
   * Holds back the first pods until their Secret has the passwords of the existing users. Their
   * applications connect as soon as a member serves, and do not retry a failed login. The wait is
   * limited, because a user may be invalid, and a tenant can write any status.
   */
  Optional<Blocker> findMissingLogins(
      ZookeeperCluster cluster, Ensemble ensemble, ObservedState state) {
    boolean hasPasswords = ensemble.auth().sasl().filter(s -> s.kerberos().isEmpty()).isPresent();
    if (!hasPasswords
        || ensemble.paused()
        || !state.statefulSets().isEmpty()
        || notReadySince(cluster, state).plus(MAX_WAIT_FOR_LOGINS).isBefore(state.now())) {
      return Optional.empty();
    }
    return listUsers(cluster, false).bySasl().stream()
        .filter(user -> !state.auth().loginOwners().containsValue(user))
        .findFirst()
        .map(user ->
            Blocker.of(
                Reason.CREATING_ENSEMBLE,
                "the members start when Secret %s has the login of ZookeeperUser %s, or after one minute"
                    .formatted(ensemble.names().saslUsersSecret(), user)));
  }

  private static Instant notReadySince(ZookeeperCluster cluster, ObservedState state) {
    return Optional.ofNullable(cluster.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), StatusConditions.READY))
        .filter(ready -> !Conditions.isTrue(ready))
        .flatMap(ready -> Timestamps.parse(ready.lastTransitionTime()))
        .orElse(state.now());
  }

  UsersByAuthMethod find(ZookeeperCluster cluster, ObservedState state) {
    var tls = Optional.ofNullable(cluster.getSpec()).map(spec -> spec.tls());
    boolean tlsChangeRequested =
        tls.isEmpty()
            ? state.servesTlsClients() || hasStoppedWithTlsClients(state)
            : tls.get().clients() == TlsClients.REQUIRED && acceptsPlaintext(state);
    if (tlsChangeRequested) {
      return listUsers(cluster, isPending(tls.isPresent(), state));
    }
    // If the users cannot be listed, the check of the connected clients still protects them.
    boolean removesSasl =
        Optional.ofNullable(cluster.getSpec()).map(spec -> spec.sasl()).isEmpty()
            && state.authStages().stream().anyMatch(AuthStage::servesSasl);
    var bySasl = removesSasl ? listUsers(cluster, false).bySasl() : new TreeSet<String>();
    return new UsersByAuthMethod(new TreeSet<>(), new TreeSet<>(), bySasl, Optional.empty());
  }

  /** While there is no pod, the voters' template shows what the members last accepted. */
  private static boolean acceptsPlaintext(ObservedState state) {
    return state.pods().findAny().isPresent()
        ? state.pods().anyMatch(pod -> !pod.has(PodFacts.Flag.REJECTS_PLAINTEXT))
        : state
            .statefulSet(Role.VOTER)
            .flatMap(StatefulSetFacts::template)
            .filter(template -> !template.rejectsPlaintext())
            .isPresent();
  }

  private static boolean hasStoppedWithTlsClients(ObservedState state) {
    return state.statefulSet(Role.VOTER).stream()
        .flatMap(set -> set.template().stream())
        .anyMatch(template -> template.clientTls().hasPort());
  }

  /**
   * Whether members still accept the logins that the change would lock out. After the change, a
   * missing permission must not invalidate the spec, for example whenever a pod is replaced.
   */
  private static boolean isPending(boolean wantsTls, ObservedState state) {
    return wantsTls
        ? state.pods().anyMatch(pod -> !pod.has(PodFacts.Flag.REJECTS_PLAINTEXT))
        : state.servesTlsClients();
  }

  private UsersByAuthMethod listUsers(ZookeeperCluster cluster, boolean isPending) {
    var byCertificate = new TreeSet<String>();
    var byPassword = new TreeSet<String>();
    var bySasl = new TreeSet<String>();
    var users = new ArrayList<ZookeeperUser>();
    var forbidden = new TreeSet<String>();
    for (var namespace : namespaces) {
      usersIn(namespace)
          .ifPresentOrElse(users::addAll, () -> forbidden.add(describeNamespace(namespace)));
    }
    var admitted = MigrationSourceCheck.target(cluster);
    users.removeIf(user ->
        NamespaceReference.clusterRefOf(user)
            .findViolation(user.getMetadata().getNamespace(), admitted)
            .isPresent());
    for (var user : users) {
      var spec = user.getSpec();
      if (isProvisioned(user) && spec.clusterRef().isTo(cluster, user)) {
        var name = user.getMetadata().getNamespace() + "/" + user.getMetadata().getName();
        // Use the status, because after a change of spec.type the user still logs in as before for
        // a while.
        switch (user.getStatus().identity().split(":", 2)[0]) {
          case "digest" -> byPassword.add(name);
          case "sasl" -> bySasl.add(name);
          default -> byCertificate.add(name);
        }
      }
    }
    var unknown =
        Optional.of(
                "the operator has no RBAC permission to list ZookeeperUsers in "
                    + String.join(", ", forbidden))
            .filter(_ -> isPending && !forbidden.isEmpty());
    return new UsersByAuthMethod(byCertificate, byPassword, bySasl, unknown);
  }

  private static String describeNamespace(String namespace) {
    return namespace.equals(Constants.WATCH_ALL_NAMESPACES)
        ? "all namespaces"
        : "the namespace " + namespace;
  }

  /** A user that has not been provisioned cannot log in yet, and so cannot be locked out. */
  private static boolean isProvisioned(ZookeeperUser user) {
    return user.getSpec() != null
        && user.getSpec().clusterRef() != null
        && user.getStatus() != null
        && user.getStatus().identity() != null;
  }

  /**
   * Returns empty if the operator may not list the users. If their CRD is not installed, there are
   * no users.
   */
  private Optional<List<ZookeeperUser>> usersIn(String namespace) {
    var userResources = client.resources(ZookeeperUser.class);
    try {
      return Optional.of(
          namespace.equals(Constants.WATCH_ALL_NAMESPACES)
              ? userResources.inAnyNamespace().list().getItems()
              : userResources.inNamespace(namespace).list().getItems());
    } catch (KubernetesClientException e) {
      return switch (e.getCode()) {
        case HttpURLConnection.HTTP_NOT_FOUND -> Optional.of(List.of());
        case HttpURLConnection.HTTP_FORBIDDEN -> Optional.empty();
        default -> throw e;
      };
    }
  }
}

package dev.quorate.migration.pravega;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import dev.quorate.migration.carryover.PravegaCarryOver;
import dev.quorate.migration.carryover.TakeoverBlockers;
import dev.quorate.model.DataSize;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSurvey;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Checks, before anything is changed, that the members of pravega's operator and their clients will
 * survive the takeover.
 */
record TakeoverCheck(KubernetesClient client, CuratorZooKeeperAdmin admin) {
  /** Below this, a server that starts or receives a snapshot may run out of memory. */
  private static final double MIN_HEAP_FACTOR = 1.5;

  Optional<ConditionValue> findBlocker(
      PravegaCluster resource,
      PravegaCarryOver.Target target,
      StatefulSet statefulSet,
      Ensemble ensemble) {
    var spec = statefulSet.getSpec();
    var podLabels = spec.getTemplate().getMetadata().getLabels();
    if (!podLabels.entrySet().contains(PravegaOperator.POD_LABEL)) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.NAME_CONFLICT,
              "StatefulSet %s exists, and pravega's operator did not create it; use a different name for this resource"
                  .formatted(ensemble.names().cluster())));
    }
    var blockers = new ArrayList<>(TakeoverBlockers.inStatefulSet(statefulSet));
    if (spec.getReplicas() != ensemble.voters()) {
      blockers.add(
          "The resource has spec.replicas %d, but the ensemble has %d members. Let pravega's operator finish scaling, or restore the previous value until Quorate has taken over."
              .formatted(ensemble.voters(), spec.getReplicas()));
    }
    blockers.addAll(PravegaCarryOver.findTakeoverBlockers(resource.getSpec(), target));
    if (!blockers.isEmpty()) {
      return held(String.join(" ", blockers));
    }
    var servers =
        client
            .pods()
            .inNamespace(ensemble.names().namespace())
            .withLabels(spec.getSelector().getMatchLabels())
            .list()
            .getItems()
            .stream()
            .filter(Readiness::isPodReady)
            .map(pod -> HostName.withPort(pod.getStatus().getPodIP(), ServerLine.CLIENT_PORT))
            .toList();
    if (servers.isEmpty()) {
      return waiting("no pod is ready");
    }
    try (var session = admin.openTreeSession(servers, new Login.Anonymous())) {
      var survey = TreeSurvey.of(session);
      return checkAcls(survey, resource)
          .or(() -> checkHeap(survey.size(), ensemble.jvm().heapMebibytes()));
    } catch (RequestFailedException e) {
      return waiting(e.getMessage());
    }
  }

  private static Optional<ConditionValue> checkAcls(TreeSurvey survey, PravegaCluster resource) {
    return survey
        .restricted()
        .filter(_ -> !resource.hasFlag(Labels.ENFORCE_ACLS))
        .flatMap(path ->
            held(
                ("pravega's servers ignore ACLs, but Quorate enforces them, and znodes such as %s have"
                        + " one that restricts access. Check that your clients log in (for Solr:"
                        + " zookeeperRef.provided.acl), and then run: %s")
                    .formatted(
                        path,
                        ShellLine.format(
                            "kubectl -n %s annotate %s %s %s=true",
                            resource.getMetadata().getNamespace(),
                            PravegaOperator.RESOURCES,
                            resource.getMetadata().getName(),
                            Labels.ENFORCE_ACLS))));
  }

  static Optional<ConditionValue> checkHeap(DataSize size, long heapMebibytes) {
    return size.heapBytes() * MIN_HEAP_FACTOR > heapMebibytes * (double) MEBIBYTE
        ? held(
            "the data does not fit into the members' heap of %d MiB; remove any -Xmx option, and set the variable ZK_SERVER_HEAP in spec.pod.env (for Solr: zookeeperPodPolicy.env) to at least %d"
                .formatted(
                    heapMebibytes, Math.ceilDiv(size.recommendedHeapBytes(), 256 * MEBIBYTE) * 256))
        : Optional.empty();
  }

  private static Optional<ConditionValue> held(String message) {
    return Optional.of(ConditionValue.ofFalse(Reason.ADOPTION_HELD, message));
  }

  private static Optional<ConditionValue> waiting(String cause) {
    return Optional.of(
        ConditionValue.ofFalse(
            Reason.WAITING_FOR_CLUSTER,
            "the takeover waits until the operator can read the ACLs of the ensemble: " + cause));
  }
}

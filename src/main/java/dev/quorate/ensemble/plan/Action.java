package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.spec.PvcSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One change to Kubernetes or ZooKeeper that the planner has decided on, such as applying an
 * object, evicting a pod or changing the membership. Actions are executed in the order of the
 * {@link Plan}; {@link ActionPrerequisites} determines which ones are skipped after a rejected
 * write.
 */
public sealed interface Action permits Action.Disruptive, Action.NonDisruptive {

  /**
   * Creates or updates a Kubernetes object. No request is sent if the object already has the
   * desired state.
   */
  record Apply(HasMetadata desired) implements NonDisruptive {

    /**
     * Whether the rest of the plan continues if this write is rejected. Without a per-member
     * Service, members use DNS; without the EndpointSlice, names resolve to pod IPs; without
     * cert-manager, members keep their current certificate.
     */
    public boolean isOptional() {
      return desired instanceof GenericKubernetesResource
          || desired instanceof EndpointSlice
          || (desired instanceof Service service
              && service.getSpec().getType() == null
              && service.getSpec().getSelector().containsKey(Labels.POD_NAME));
    }

    /** Whether it sets the PDB to {@code maxUnavailable: 0}. */
    public boolean blocksEvictions() {
      return desired instanceof PodDisruptionBudget pdb
          && pdb.getSpec().getMaxUnavailable().getIntVal() == 0;
    }
  }

  /** Creates the superuser Secret with a new random password. Never replaces an existing Secret. */
  record CreateSuperuser() implements NonDisruptive {}

  /** Issues a new member certificate and creates any other TLS Secret that is missing. */
  record CreateCertificates() implements NonDisruptive {}

  /** Performs the next step of a CA rotation. */
  record AdvanceCaRotation() implements NonDisruptive {}

  /**
   * Writes the members' credentials Secret. The content is in the observed state, so that no plan
   * contains it.
   */
  record CopyCredentials() implements NonDisruptive {}

  /** Writes the operator's annotations to a member's PVC. */
  record AnnotatePvc(String pvc, String uid, Map<String, String> annotations)
      implements NonDisruptive {}

  /** Changes the labels, annotations and VolumeAttributesClass that a PVC has from the spec. */
  record UpdatePvc(String pvc, String uid, PvcSettings from, PvcSettings to)
      implements NonDisruptive {}

  /**
   * Changes labels and annotations of a pod, Secret or ConfigMap that the operator does not apply.
   *
   * @param labels the new values; null removes a key, also in {@code annotations}
   * @param isOptional whether the spec is in effect without this change
   */
  record UpdateMetadata(
      String kind,
      String name,
      String uid,
      Map<String, String> labels,
      Map<String, String> annotations,
      boolean isOptional)
      implements NonDisruptive {}

  /** Saves the objects that an adoption is about to change, for a rollback. */
  record SaveForRollback(String statefulSetUid) implements NonDisruptive {}

  /**
   * Labels a pod or PVC of a previous operator as managed by this operator, or gives a pod its
   * labels back, or a Secret or ConfigMap of this ensemble its owner.
   *
   * @param obsoleteLabels the labels to remove
   */
  record AdoptObject(
      String kind, String name, String uid, Map<String, String> labels, Set<String> obsoleteLabels)
      implements NonDisruptive {}

  /**
   * Tells members whether they may start with an empty database. This is not disruptive, because
   * the members wait for the answer before they start.
   *
   * @param pods pod UIDs by pod name
   * @param allowed true only if no volume of any member has data (invariant I7)
   */
  record AnswerBootstrap(SortedMap<String, String> pods, boolean allowed) implements NonDisruptive {
    public AnswerBootstrap {
      pods = Collections.unmodifiableSortedMap(new TreeMap<>(pods));
    }
  }

  /**
   * Makes the kubelet sync a pod whose server has not started, by changing an annotation that only
   * the operator reads.
   *
   * @param elapsed how long the pod has been waiting, for example {@code 12s}
   */
  record RetryStart(String pod, String uid, String elapsed) implements NonDisruptive {}

  /** Automatically expands a PVC that is about to be full. No other action waits for this one. */
  record AutoExpandPvc(GrowClaim expansion) implements NonDisruptive {}

  /** Deletes a managed object that is no longer used. */
  record Prune(Kind kind, String name, String uid) implements NonDisruptive {

    /** The kinds of object that can be pruned. */
    public enum Kind {
      CONFIG_MAP("ConfigMap"),
      SERVICE("Service"),
      NETWORK_POLICY("NetworkPolicy"),
      POD("Pod"),
      /** Only as a part of {@link DeleteVolumes}. */
      PVC("PersistentVolumeClaim");

      private final String text;

      Kind(String text) {
        this.text = text;
      }

      public String text() {
        return text;
      }
    }

    /** Accepts the Kubernetes name of the kind, and throws if that kind cannot be pruned. */
    public Prune(String kind, String name, String uid) {
      this(
          Stream.of(Kind.values())
              .filter(known -> known.text().equals(kind))
              .findFirst()
              .orElseThrow(
                  () -> new IllegalArgumentException("cannot prune objects of kind " + kind)),
          name,
          uid);
    }
  }

  /**
   * Deletes a broken pod so that its StatefulSet recreates it. The request follows an uncached read
   * and has UID and resourceVersion preconditions (invariant I8).
   */
  record DeletePod(
      MemberId member,
      String pod,
      String uid,
      String resourceVersion,
      Reason reason,
      String message)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of(member);
    }

    /** Targets exactly the observed pod, by UID and resourceVersion. */
    public static DeletePod of(MemberId member, PodFacts pod, Reason reason, String message) {
      return new DeletePod(member, pod.name(), pod.uid(), pod.resourceVersion(), reason, message);
    }
  }

  /**
   * Evicts a pod that may be serving, so that its StatefulSet recreates it. The PDB can reject the
   * eviction.
   *
   * @param outage whether the ensemble is unavailable during the restart
   * @param alreadyUnavailable whether Kubernetes already counts the pod as unavailable, because
   *     another container is not ready. The PDB would block its eviction indefinitely, and its
   *     removal does not lower the PDB's count of healthy pods
   */
  record EvictPod(
      MemberId member,
      String pod,
      String uid,
      String resourceVersion,
      boolean outage,
      boolean alreadyUnavailable,
      String message)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of(member);
    }

    /** Targets exactly the observed pod, by UID and resourceVersion. */
    public static EvictPod of(MemberId member, PodFacts pod, boolean outage, String message) {
      boolean alreadyUnavailable =
          pod.ready()
              && pod.readiness().readinessIssue().isPresent()
              && pod.readiness().readySince().isEmpty();
      return new EvictPod(
          member,
          pod.name(),
          pod.uid(),
          pod.resourceVersion(),
          outage,
          alreadyUnavailable,
          message);
    }
  }

  /**
   * Changes the committed dynamic configuration, provided that it is still the version that the
   * plan was based on (invariant I3).
   *
   * @param member the member that joins or leaves
   * @param from the configuration that was read
   * @param contacts the servers to send the request to, as {@code host:port}
   */
  record Reconfigure(
      MemberId member,
      MembershipChange change,
      QuorumConfig from,
      List<String> contacts,
      String message)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of(member);
    }

    /** Whether the change removes a voter from the configuration. */
    boolean removesVoter() {
      return change.leaving().stream().anyMatch(from.voters()::contains);
    }

    /** Whether the change only adds servers that the configuration does not have. */
    public boolean addsMember() {
      return change.leaving().isEmpty()
          && change.joining().stream().allMatch(line -> from.server(line.id()).isEmpty());
    }
  }

  /**
   * Lets a new member start. That creates its pod together with those of the following members, or
   * ends its wait in the join queue. No running member is affected.
   *
   * @param membership the membership ConfigMap, which is written first; empty if the join queue
   *     stays the same
   * @param statefulSet the StatefulSet with the replicas for all these pods
   */
  record AddPod(
      MemberId member, Optional<ConfigMap> membership, StatefulSet statefulSet, String message)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of(member);
    }
  }

  /**
   * Removes the pods of members that have left, after a real write has committed without them
   * (invariant I5).
   *
   * @param members the members whose pods are removed; none is in the committed configuration
   * @param fence a reconfiguration to commit first, if a request to make one of them a voter may
   *     still be in flight
   * @param statefulSet the StatefulSet with fewer replicas
   * @param contacts the servers to send the write to, as {@code host:port}
   */
  record RemovePods(
      List<MemberId> members,
      Optional<Reconfigure> fence,
      StatefulSet statefulSet,
      List<String> contacts,
      String message)
      implements Disruptive {
    public RemovePods {
      members = List.copyOf(members);
    }
  }

  /**
   * Stops all members of one role, because the user has requested it or has declared that a
   * majority is lost.
   *
   * @param statefulSet the StatefulSet with zero replicas
   */
  record StopMembers(StatefulSet statefulSet, Reason reason, String message) implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of();
    }
  }

  /**
   * Starts a new history from the data of a single member, while no other member runs.
   *
   * @param pvcRecord records on a PVC that this member is the only voter; it is written first
   * @param membership the membership ConfigMap with only that member
   * @param statefulSet the StatefulSet with a pod for that member
   */
  record BeginHistory(
      MemberId member,
      Optional<AnnotatePvc> pvcRecord,
      ConfigMap membership,
      StatefulSet statefulSet,
      String message)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of(member);
    }
  }

  /**
   * Raises the storage request of a PVC. The volume is expanded while its pod runs.
   *
   * @param from the current request
   * @param remedy what the user can do if the expansion is rejected
   */
  record GrowClaim(
      String pvc, String uid, String resourceVersion, String from, String to, String remedy)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of();
    }

    @Override
    public String message() {
      return "expanding PVC %s from %s to %s".formatted(pvc, from, to);
    }
  }

  /**
   * Deletes a StatefulSet but keeps its pods and PVCs, because its volumeClaimTemplates are
   * immutable. The next reconciliation recreates the StatefulSet, which adopts the pods.
   */
  record OrphanPods(String statefulSet, String uid, String resourceVersion, String message)
      implements Disruptive {

    @Override
    public List<MemberId> members() {
      return List.of();
    }
  }

  /**
   * Deletes the PVCs and the pod of a member that has left, after a real write has committed
   * without it (invariant I5), so that its StatefulSet recreates them.
   *
   * @param volumes all volumes of the member
   * @param contacts the servers to send the write to, as {@code host:port}
   */
  record ReplaceVolumes(
      String pod,
      String uid,
      String resourceVersion,
      List<VolumeFacts> volumes,
      List<String> contacts,
      String message)
      implements Disruptive {
    public ReplaceVolumes {
      volumes = List.copyOf(volumes);
    }

    @Override
    public List<MemberId> members() {
      return volumes.stream().map(VolumeFacts::member).distinct().toList();
    }
  }

  /**
   * Deletes PVCs that were never bound, and their pod, so that the StatefulSet recreates them from
   * its corrected templates. That pod cannot have started, but the action still follows an uncached
   * read (invariant I8), and deletes no PVC that has changed since it was observed.
   *
   * @param pvcs the PVCs of one member
   */
  record RecreateUnboundPvcs(List<VolumeFacts> pvcs, Optional<Prune> pod, String message)
      implements NonDisruptive {
    public RecreateUnboundPvcs {
      pvcs = List.copyOf(pvcs);
    }
  }

  /**
   * Deletes the PVCs of members that have left and whose pods are gone, after a real write has
   * committed without them (invariants I5 and I10). This affects no running member, but still
   * follows an uncached read (invariant I8).
   *
   * @param contacts the servers to send the write to, as {@code host:port}
   */
  record DeleteVolumes(List<Prune> pvcs, List<String> contacts) implements NonDisruptive {
    public DeleteVolumes {
      pvcs = List.copyOf(pvcs);
    }

    /** The names of the PVCs, for messages. */
    public String pvcNames() {
      return pvcs.stream().map(Prune::name).collect(Collectors.joining(", "));
    }
  }

  /**
   * An action of which a reconciliation performs at most one, and only after an uncached read
   * (invariant I8). The simple names of these classes are values of a metric label, so they must
   * not change.
   */
  sealed interface Disruptive extends Action {
    /** The members that the action is aimed at; empty if it is aimed at a StatefulSet or a PVC. */
    List<MemberId> members();

    /** What the action does and why, for plans, events and the log. */
    String message();

    /** Returns the member that the action is aimed at, if there is exactly one. */
    default Optional<MemberId> onlyMember() {
      return members().size() == 1 ? Optional.of(members().getFirst()) : Optional.empty();
    }
  }

  /**
   * An action that takes no running server away. It can still delete something, such as the PVCs of
   * a member that has left, or a pod that has never started.
   */
  sealed interface NonDisruptive extends Action {}

  default boolean isDisruptive() {
    return this instanceof Disruptive;
  }
}

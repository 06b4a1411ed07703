package dev.quorate.plan;

import dev.quorate.facts.PodFacts;
import dev.quorate.facts.VolumeFacts;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberId;
import dev.quorate.model.MembershipChange;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.Reason;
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
 * One write to the world. Actions are executed in the order of the plan; {@link Prerequisites} says
 * which ones are skipped after a rejected write.
 */
public sealed interface Action permits Action.Disruptive, Action.Harmless {

  /** Makes an object what it should be; nothing is sent when it already is. Disturbs nobody. */
  record Apply(HasMetadata desired) implements Harmless {

    /**
     * Whether everything else goes on when it is refused: without an address, DNS is asked; without
     * a list of addresses, names lead to pods; without cert-manager, members keep the certificate
     * that they have.
     */
    public boolean isOptional() {
      return desired instanceof GenericKubernetesResource
          || desired instanceof EndpointSlice
          || (desired instanceof Service service
              && service.getSpec().getType() == null
              && service.getSpec().getSelector().containsKey(Labels.POD_NAME));
    }

    /** Whether it sets the PDB to {@code maxUnavailable: 0}. */
    public boolean closesBudget() {
      return desired instanceof PodDisruptionBudget budget
          && budget.getSpec().getMaxUnavailable().getIntVal() == 0;
    }
  }

  /** Makes the superuser Secret with a new random password; never replaces one that exists. */
  record CreateSuperuser() implements Harmless {}

  /** Makes the members' certificate anew, and the other Secrets for TLS that are missing. */
  record CreateCertificates() implements Harmless {}

  /** Takes the next step on the way to other authorities, which sign certificates. */
  record ChangeAuthorities() implements Harmless {}

  /** Writes a record onto a member's claim. */
  record AnnotateClaim(String claim, String uid, Map<String, String> annotations)
      implements Harmless {}

  /**
   * Labels a pod or a claim of another operator as one of ours. Disturbs nobody.
   *
   * @param former labels that go
   */
  record TakeIn(
      String kind, String name, String uid, Map<String, String> labels, Set<String> former)
      implements Harmless {}

  /**
   * Tells members whether they may begin with an empty database. Nobody is disturbed, because they
   * wait for it.
   *
   * @param pods uids by name
   * @param allowed only when no volume of any member has data (I7)
   */
  record AnswerBootstrap(SortedMap<String, String> pods, boolean allowed) implements Harmless {
    public AnswerBootstrap {
      pods = Collections.unmodifiableSortedMap(new TreeMap<>(pods));
    }
  }

  /**
   * Has the kubelet look at a pod whose server has not begun, by an annotation that nobody reads
   * but the operator. Disturbs nobody.
   *
   * @param awaited for how long, in words
   */
  record RetryStart(String pod, String uid, String awaited) implements Harmless {}

  /** Lets a claim ask for more that is about to be full; nothing else waits for that. */
  record GrowUnasked(GrowClaim growth) implements Harmless {}

  /** Deletes an object of ours that nothing uses any more. */
  record Prune(Kind kind, String name, String uid) implements Harmless {

    /** The kinds of object that can be pruned. */
    public enum Kind {
      CONFIG_MAP("ConfigMap"),
      SERVICE("Service"),
      NETWORK_POLICY("NetworkPolicy"),
      POD("Pod"),
      /** Only as a part of {@link DeleteVolumes}. */
      CLAIM("PersistentVolumeClaim");

      private final String text;

      Kind(String text) {
        this.text = text;
      }

      public String text() {
        return text;
      }
    }

    /** Takes the kind as Kubernetes spells it, and throws for one that cannot be pruned. */
    public Prune(String kind, String name, String uid) {
      this(
          Stream.of(Kind.values())
              .filter(known -> known.text().equals(kind))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("cannot prune a " + kind)),
          name,
          uid);
    }
  }

  /**
   * Deletes a broken pod so that its StatefulSet makes it again. Disruptive: preceded by an
   * uncached read, and carries uid and resourceVersion (I8).
   */
  record DeletePod(
      MemberId member,
      String pod,
      String uid,
      String resourceVersion,
      Reason reason,
      String message)
      implements Disruptive {

    /** Of exactly the pod that was seen. */
    public static DeletePod of(MemberId member, PodFacts pod, Reason reason, String message) {
      return new DeletePod(member, pod.name(), pod.uid(), pod.resourceVersion(), reason, message);
    }
  }

  /**
   * Ends a pod that may serve, so that its StatefulSet makes it anew, unless the disruption budget
   * objects.
   *
   * @param outage whether nobody serves meanwhile
   * @param missed whether Kubernetes counts it as missing already, because another container is not
   *     ready: the budget would keep it for ever, and loses nothing when it goes
   */
  record EvictPod(
      MemberId member,
      String pod,
      String uid,
      String resourceVersion,
      boolean outage,
      boolean missed,
      String message)
      implements Disruptive {

    /** Of a pod that the budget counts. */
    public EvictPod(
        MemberId member,
        String pod,
        String uid,
        String resourceVersion,
        boolean outage,
        String message) {
      this(member, pod, uid, resourceVersion, outage, false, message);
    }

    /** Of exactly the pod that was seen. */
    public static EvictPod of(MemberId member, PodFacts pod, boolean outage, String message) {
      boolean missed = pod.ready() && pod.obstacle().isPresent() && pod.readySince().isEmpty();
      return new EvictPod(
          member, pod.name(), pod.uid(), pod.resourceVersion(), outage, missed, message);
    }
  }

  /**
   * Changes the committed configuration, if it is still the one that the plan was made from (I3).
   *
   * @param member who joins or leaves
   * @param from the configuration that was read
   * @param through who is asked to do it, as {@code host:port}
   */
  record Reconfigure(
      MemberId member,
      MembershipChange change,
      QuorumConfig from,
      List<String> through,
      String message)
      implements Disruptive {

    /** Whether the ensemble has a voter less afterwards. */
    boolean takesVote() {
      return change.leaving().stream().anyMatch(from.voters()::contains);
    }
  }

  /**
   * Makes one more pod for a member that shall join; nobody is disturbed by it.
   *
   * @param set the StatefulSet with one replica more
   */
  record AddPod(MemberId member, StatefulSet set, String message) implements Disruptive {}

  /**
   * Takes away the pods of members that have left, after a real write has committed without them
   * (I5).
   *
   * @param members whose pods go, none of which the committed configuration names
   * @param fence what has to be committed before, when one of them may have been promised a vote
   * @param set the StatefulSet with fewer replicas
   * @param through who takes the write, as {@code host:port}
   */
  record RemovePods(
      List<MemberId> members,
      Optional<Reconfigure> fence,
      StatefulSet set,
      List<String> through,
      String message)
      implements Disruptive {
    public RemovePods {
      members = List.copyOf(members);
    }
  }

  /**
   * Ends every member of a role, because a person has said so, or that a majority is lost.
   *
   * @param set the StatefulSet without pods
   */
  record StopMembers(StatefulSet set, Reason reason, String message) implements Disruptive {}

  /**
   * Lets one member begin alone with its data, while no other runs.
   *
   * @param membership the list with it alone
   * @param set the StatefulSet with a pod for it
   */
  record BeginHistory(MemberId member, ConfigMap membership, StatefulSet set, String message)
      implements Disruptive {}

  /**
   * Lets a claim ask for more; its volume grows while its pod runs.
   *
   * @param from what it has asked for
   * @param remedy what to write or do when that is refused
   */
  record GrowClaim(
      String claim, String uid, String resourceVersion, String from, String to, String remedy)
      implements Disruptive {}

  /**
   * Deletes a StatefulSet and leaves its pods and claims as they are, because its claim templates
   * cannot be changed. The next pass finds none and makes it again, and it takes them over.
   */
  record OrphanPods(String set, String uid, String resourceVersion, String message)
      implements Disruptive {}

  /**
   * Deletes the claims and the pod of a member that has left, after a real write has committed
   * without it (I5), so that its StatefulSet makes them again.
   *
   * @param volumes all that it has
   * @param through who takes the write, as {@code host:port}
   */
  record ReplaceVolumes(
      String pod,
      String uid,
      String resourceVersion,
      List<VolumeFacts> volumes,
      List<String> through,
      String message)
      implements Disruptive {
    public ReplaceVolumes {
      volumes = List.copyOf(volumes);
    }
  }

  /**
   * Deletes the PVCs of members that have left and whose pods are gone, after a real write has
   * committed without them (I5, I10). Disturbs no member, but is preceded by an uncached read (I8).
   *
   * @param through who takes the write, as {@code host:port}
   */
  record DeleteVolumes(List<Prune> claims, List<String> through) implements Harmless {
    public DeleteVolumes {
      claims = List.copyOf(claims);
    }

    /** The names of the PVCs, for messages. */
    public String names() {
      return claims.stream().map(Prune::name).collect(Collectors.joining(", "));
    }
  }

  /** A pass may do only one of these, and only after one more look at the world (I8). */
  sealed interface Disruptive extends Action {}

  /** Disturbs no member. */
  sealed interface Harmless extends Action {}

  default boolean isDisruptive() {
    return this instanceof Disruptive;
  }
}

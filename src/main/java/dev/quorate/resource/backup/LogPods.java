package dev.quorate.resource.backup;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.desired.pod.BackupPod;
import dev.quorate.execute.ObjectWriter;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.ImageSource;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Owned;
import dev.quorate.validation.rule.BackupStorageRules;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the pods of each continuous schedule that store transactions.
 *
 * @param image that they run; empty while nobody knows it
 */
record LogPods(ObjectWriter writer, ImageSource image, BackupSource ensembles) {
  private static final String ENDING = "-log";

  /** Why a schedule cannot make any backup, whether one is due or not. */
  Optional<Finding> obstacle(ZookeeperBackupSchedule schedule) {
    return BackupPods.withoutImage(image)
        .or(() ->
            ensembles.locate(schedule, schedule.getSpec().clusterRef())
                    instanceof EnsembleLookup.Answer.Gone(Finding why)
                ? Optional.of(why)
                : Optional.empty());
  }

  /** Why a schedule makes no backups for now, as somebody wants it. */
  Optional<String> suspension(ZookeeperBackupSchedule schedule) {
    if (Boolean.TRUE.equals(schedule.getSpec().suspend())) {
      return Optional.of("spec.suspend is true");
    }
    return ensembles.isStopped(schedule, schedule.getSpec().clusterRef())
        ? Optional.of("the ensemble is stopped")
        : Optional.empty();
  }

  boolean isWanted(ZookeeperBackupSchedule schedule) {
    return Boolean.TRUE.equals(schedule.getSpec().continuous()) && suspension(schedule).isEmpty();
  }

  /**
   * Makes one, or takes one away that is not wanted as it is. The next one goes on where the stored
   * log ends.
   *
   * @return why there is none
   */
  Optional<Finding> keep(ZookeeperBackupSchedule schedule, OwnPods own) {
    if (!isWanted(schedule)) {
      if (!awaitsLastWrites(schedule)) {
        deleteAll(own);
      }
      return Optional.empty();
    }
    return switch (ensembles.locate(schedule, schedule.getSpec().clusterRef())) {
      case EnsembleLookup.Answer.Here(KnownEnsemble known) -> keep(schedule, known, own);
      case EnsembleLookup.Answer.Gone(Finding why) -> Optional.of(why);
      case EnsembleLookup.Answer.NotHere(Finding why) when own.all().isEmpty() -> Optional.of(why);
      default -> Optional.empty();
    };
  }

  /** Members that are being stopped acknowledge writes until their servers have exited. */
  private boolean awaitsLastWrites(ZookeeperBackupSchedule schedule) {
    var spec = schedule.getSpec();
    return Boolean.TRUE.equals(spec.continuous())
        && !Boolean.TRUE.equals(spec.suspend())
        && ensembles.isStopping(schedule, spec.clusterRef());
  }

  void deleteAll(OwnPods own) {
    delete(own.all().stream());
  }

  private Optional<Finding> keep(
      ZookeeperBackupSchedule schedule, KnownEnsemble known, OwnPods own) {
    var withoutImage = BackupPods.withoutImage(image);
    if (withoutImage.isPresent()) {
      return withoutImage;
    }
    var wanted = wanted(schedule, known, own);
    if (isInTheWay(known, wanted)) {
      deleteAll(own);
      return Optional.empty();
    }
    int count = LogState.wantedPods(schedule);
    var former = predecessors(own, wanted, count);
    var others = own.present().stream().filter(pod -> !former.contains(pod)).toList();
    try {
      delete(useless(others, own, wanted, count));
      // A second one goes on from what the first has stored, and needs no backup of its own.
      return others.size() < count && others.stream().allMatch(LogPods::stores)
          ? create(wanted, own.now())
          : Optional.empty();
    } catch (KubernetesClientException e) {
      // A quota may have room for one only.
      delete(former.stream());
      return Optional.of(BackupPods.refused(wanted, e));
    }
  }

  /**
   * One of another image stores until its successor does: a leader that is busy remembers only
   * seconds of what a server has missed.
   */
  private static List<Pod> predecessors(OwnPods own, Pod wanted, int count) {
    var storing = own.present().stream().filter(LogPods::stores).toList();
    long successors = storing.stream().filter(pod -> isAsWanted(pod, wanted)).count();
    return storing.stream()
        .filter(pod -> !isAsWanted(pod, wanted))
        .filter(pod -> BackupPod.storeAlike(revision(pod), revision(wanted)))
        .filter(pod -> findsMembers(pod, wanted))
        .limit(Math.max(0, count - successors))
        .toList();
  }

  /** Of more than are wanted, those stay that store. */
  private static Stream<Pod> useless(List<Pod> pods, OwnPods own, Pod wanted, int count) {
    var useful =
        pods.stream()
            .filter(pod -> !OwnPods.isDeleted(pod) && !hasEnded(pod) && !own.isOnSilentNode(pod))
            .filter(pod -> isAsWanted(pod, wanted))
            .sorted(Comparator.comparing(pod -> !stores(pod)))
            .limit(count)
            .toList();
    return pods.stream().filter(pod -> !useful.contains(pod));
  }

  private static boolean stores(Pod pod) {
    return !OwnPods.isDeleted(pod) && LogState.isReady(pod);
  }

  /** It would keep a volume for itself that backups need. */
  private Optional<Finding> create(Pod wanted, Instant now) {
    var claim = new SharedClaim(writer.client());
    var exclusive = claim.exclusive(wanted);
    if (exclusive.isEmpty()) {
      writer.create(claim.place(wanted, now));
    }
    return exclusive.map(name ->
        Finding.bad(
            Reason.LOG_NOT_STORED,
            "only one pod at a time can use the claim %s (ReadWriteOncePod), and backups need it, so transactions are not stored; use one with ReadWriteOnce"
                .formatted(name)));
  }

  private void delete(Stream<Pod> pods) {
    pods.filter(pod -> !OwnPods.isDeleted(pod)).forEach(writer::delete);
  }

  /** The member that gets a backup needs its volume, which may be on one node at a time. */
  private static boolean isInTheWay(KnownEnsemble known, Pod wanted) {
    return known.topology().restoring()
        && wanted.getMetadata().getLabels().containsKey(Labels.BACKUP_CLAIM);
  }

  private Pod wanted(ZookeeperBackupSchedule schedule, KnownEnsemble known, OwnPods own) {
    var names = known.ensemble().names();
    var name = schedule.getMetadata().getName();
    var order =
        new BackupPod.Order(
            name,
            BackupStorageRules.storage(schedule.getSpec().storage(), names.qualified()),
            Optional.of(name),
            Optional.empty(),
            own.now());
    var pod =
        BackupPod.following(
            BackupPods.metadata(schedule, own.freeName(name + ENDING), names.cluster()),
            known.ensemble(),
            known.topology(),
            order,
            image.get());
    return LogState.wantedPods(schedule) > 1 ? BackupPod.apart(pod) : pod;
  }

  /**
   * Whether a pod does what the schedule asks for now, and finds the members where they are. Who
   * they are it learns itself.
   */
  static boolean isAsWanted(Pod present, Pod wanted) {
    return revision(present).equals(revision(wanted)) && findsMembers(present, wanted);
  }

  private static String revision(Pod pod) {
    return Owned.annotation(pod, Labels.REVISION);
  }

  private static boolean findsMembers(Pod present, Pod wanted) {
    var hosts = hosts(wanted);
    return hosts(present).entrySet().stream()
        .allMatch(
            host -> hosts.getOrDefault(host.getKey(), host.getValue()).equals(host.getValue()));
  }

  private static Map<String, String> hosts(Pod pod) {
    Map<String, String> hosts = new HashMap<>();
    pod.getSpec()
        .getHostAliases()
        .forEach(alias -> alias.getHostnames().forEach(name -> hosts.put(name, alias.getIp())));
    return hosts;
  }

  static boolean hasEnded(Pod pod) {
    return pod.getStatus() != null
        && List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase());
  }
}

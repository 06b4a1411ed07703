package dev.quorate.cli.cluster;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.ensemble.validation.rule.SubtreeRestoreRules;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes and describes the ZookeeperRestores that may still change znodes. */
public final class UnfinishedRestores {
  static final String PREFIX = "zkrestore/";

  private static final Set<String> FINAL_REASONS =
      Set.of(Reason.RESTORE_COMPLETED.text(), Reason.RESTORE_FAILED.text());

  private UnfinishedRestores() {}

  /** Selects the unfinished restores of one cluster from those of its namespace. */
  public static Stream<ZookeeperRestore> select(List<ZookeeperRestore> restores, String cluster) {
    return restores.stream()
        .filter(restore -> restore.getSpec() != null && restore.getSpec().clusterRef() != null)
        .filter(restore -> cluster.equals(restore.getSpec().clusterRef().name().strip()))
        .filter(restore -> SubtreeRestoreRules.writesZnodes(restore.getSpec()))
        .filter(restore -> !restore.isMarkedForDeletion() && !isFinished(restore));
  }

  public static boolean isFinished(ZookeeperRestore restore) {
    return findReady(restore).map(Condition::reason).filter(FINAL_REASONS::contains).isPresent();
  }

  private static Optional<Condition> findReady(ZookeeperRestore restore) {
    return Optional.ofNullable(restore.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionType.READY));
  }

  public static String cancelCommand(ZookeeperRestore restore) {
    return ShellLine.format(
        "kubectl delete zkrestore %s -n %s",
        restore.getMetadata().getName(), restore.getMetadata().getNamespace());
  }

  /** Returns a sentence about the restore that ends in the command that cancels it. */
  public static String describe(ZookeeperRestore restore) {
    return "ZookeeperRestore %s of %s has not finished (%s). To cancel it: %s"
        .formatted(
            restore.getMetadata().getName(),
            restore.getSpec().path(),
            findReady(restore).map(Condition::message).orElse("it has no status yet"),
            cancelCommand(restore));
  }

  static ApplicationSummary toSummary(ZookeeperRestore restore) {
    return new ApplicationSummary(
        restore.getMetadata().getNamespace(),
        PREFIX + restore.getMetadata().getName(),
        null,
        false,
        findReady(restore).map(Condition::reason).orElse(null),
        describe(restore));
  }
}

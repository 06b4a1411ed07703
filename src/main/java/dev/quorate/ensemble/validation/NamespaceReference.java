package dev.quorate.ensemble.validation;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lists every spec field that can connect an ensemble with a different namespace, and applies one
 * rule to all of them: the ensemble must admit that namespace. Backups are never allowed across
 * namespaces, because they contain every znode regardless of its ACL.
 */
public enum NamespaceReference {
  USER_CLUSTER(ZookeeperUser.class, "spec.clusterRef.namespace", Scope.ADMITTED_NAMESPACES),
  ZNODE_CLUSTER(ZookeeperZnode.class, "spec.clusterRef.namespace", Scope.ADMITTED_NAMESPACES),
  ZNODE_OWNER(ZookeeperZnode.class, "spec.owner", Scope.ADMITTED_NAMESPACES),
  ZNODE_ACCESS(ZookeeperZnode.class, "spec.access.user", Scope.ADMITTED_NAMESPACES),
  BACKUP_CLUSTER(ZookeeperBackup.class, "spec.clusterRef.namespace", Scope.SAME_NAMESPACE),
  SCHEDULE_CLUSTER(
      ZookeeperBackupSchedule.class, "spec.clusterRef.namespace", Scope.SAME_NAMESPACE),
  RESTORE_CLUSTER(ZookeeperRestore.class, "spec.clusterRef.namespace", Scope.SAME_NAMESPACE),
  MIGRATION_SOURCE(ZookeeperCluster.class, "spec.migrateFrom.servers", Scope.ADMITTED_NAMESPACES);

  private enum Scope {
    SAME_NAMESPACE,
    ADMITTED_NAMESPACES
  }

  /**
   * The ensemble that a reference would give access to.
   *
   * @param admits whether its {@code spec.applications.namespaces} covers a namespace
   */
  public record Target(String namespace, String name, Predicate<String> admits) {
    public static Target of(Ensemble ensemble) {
      return new Target(
          ensemble.names().namespace(), ensemble.names().cluster(), ensemble::admitsNamespace);
    }

    /** An ensemble whose spec is not known admits no other namespace. */
    public static Target unknown(String namespace, String name) {
      return new Target(namespace, name, _ -> false);
    }
  }

  private final Class<? extends HasMetadata> kind;
  private final String field;
  private final Scope scope;

  NamespaceReference(Class<? extends HasMetadata> kind, String field, Scope scope) {
    this.kind = kind;
    this.field = field;
    this.scope = scope;
  }

  /** The {@code clusterRef} of a resource. Throws for a kind that is not listed here. */
  public static NamespaceReference clusterRefOf(HasMetadata resource) {
    return Arrays.stream(values())
        .filter(reference ->
            reference.kind.isInstance(resource) && reference.field.startsWith("spec.clusterRef."))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("no namespace rule for " + resource.getKind()));
  }

  String kind() {
    return kind.getSimpleName();
  }

  String field() {
    return field;
  }

  /** Whether the owner of an ensemble can allow this reference for other namespaces. */
  public boolean canBeAdmitted() {
    return scope == Scope.ADMITTED_NAMESPACES;
  }

  /**
   * Returns why the reference is rejected, or empty if it is allowed. The message reveals nothing
   * about the ensemble except the name in the reference.
   *
   * @param namespace the namespace that would get access to the ensemble
   */
  public Optional<Violation> findViolation(String namespace, Target ensemble) {
    if (namespace.equals(ensemble.namespace())
        || (canBeAdmitted() && ensemble.admits().test(namespace))) {
      return Optional.empty();
    }
    return Optional.of(
        canBeAdmitted()
            ? new Violation(
                field,
                "ZookeeperCluster %s/%s does not allow access from the namespace %s"
                    .formatted(ensemble.namespace(), ensemble.name(), namespace),
                "add the namespace to spec.applications.namespaces of that ZookeeperCluster")
            : new Violation(
                field,
                (this == RESTORE_CLUSTER
                        ? "a %s in the namespace %s cannot restore into an ensemble in the namespace %s, because a restore writes znodes regardless of their ACL"
                        : "a %s in the namespace %s cannot back up an ensemble in the namespace %s, because a backup contains every znode regardless of its ACL")
                    .formatted(kind(), namespace, ensemble.namespace()),
                "create the %s in the namespace of the ensemble, and omit this field"
                    .formatted(kind())));
  }
}

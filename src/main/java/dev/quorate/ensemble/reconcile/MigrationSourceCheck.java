package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ApplicationsSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.OriginMapper;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rejects a migration from the members of a {@code ZookeeperCluster} in another namespace ({@code
 * spec.migrateFrom.servers}), unless the source admits the new ensemble's namespace in {@code
 * spec.applications.namespaces}. Other servers have no owner whose permission the operator could
 * check.
 *
 * @param clusters all ensembles that the operator watches
 */
record MigrationSourceCheck(Supplier<Stream<ZookeeperCluster>> clusters) {
  /**
   * Returns a failed validation if the source does not allow the reference. Returns empty once
   * members exist, because rejecting the spec would leave the migration half done.
   */
  Optional<ValidationResult> check(ZookeeperCluster cluster, ObservedState state) {
    var migration = OriginMapper.toOrigin(cluster.getSpec()).migration();
    if (migration.isEmpty() || state.pods().findAny().isPresent()) {
      return Optional.empty();
    }
    return clusters
        .get()
        .filter(
            source -> migration.get().servers().stream().anyMatch(line -> isMember(line, source)))
        .flatMap(source ->
            NamespaceReference.MIGRATION_SOURCE
                .findViolation(cluster.getMetadata().getNamespace(), target(source))
                .stream())
        .findFirst()
        .map(violation -> new ValidationResult.Invalid(List.of(violation)));
  }

  /**
   * Matches {@code <service>.<namespace>} and {@code <pod>.<service>.<namespace>}, with or without
   * the rest of the domain.
   */
  private static boolean isMember(ServerLine server, ZookeeperCluster source) {
    var namespace = Pattern.quote(source.getMetadata().getNamespace());
    return server
        .host()
        .toLowerCase(Locale.ROOT)
        .matches(
            "([^.]+\\.)?(%s)\\.%s(\\.|\\.svc(\\..*)?)?".formatted(services(source), namespace));
  }

  /** Returns a regular expression for the names of all Services that route to the members. */
  private static String services(ZookeeperCluster source) {
    var metadata = source.getMetadata();
    var origin = OriginMapper.toOrigin(source.getSpec());
    var names = new ResourceNames(metadata.getNamespace(), metadata.getName(), "", origin);
    var fixed =
        Stream.concat(
            Stream.of(names.membersService(), names.clientService(), names.observerClientService()),
            origin.adoption().stream().flatMap(adoption -> adoption.services().stream()));
    var ofOneMember = Pattern.quote(names.cluster()) + "-(member|observer-member|outside)-\\d+";
    return fixed.map(Pattern::quote).collect(Collectors.joining("|")) + "|" + ofOneMember;
  }

  /** Returns the namespaces that a resource admits, even if its spec is invalid. */
  static NamespaceReference.Target target(ZookeeperCluster source) {
    var allowedNamespaces =
        Optional.ofNullable(source.getSpec())
            .map(ZookeeperClusterSpec::applications)
            .map(ApplicationsSpec::namespaces)
            .orElse(List.of());
    return new NamespaceReference.Target(
        source.getMetadata().getNamespace(),
        source.getMetadata().getName(),
        namespace ->
            allowedNamespaces.contains(namespace)
                || allowedNamespaces.contains(Ensemble.ALL_NAMESPACES));
  }
}

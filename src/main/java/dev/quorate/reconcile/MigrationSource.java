package dev.quorate.reconcile;

import dev.quorate.api.ApplicationsSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.facts.ObservedState;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Names;
import dev.quorate.model.ServerLine;
import dev.quorate.validation.NamespaceReference;
import dev.quorate.validation.OriginOf;
import dev.quorate.validation.Validated;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies the namespace rule to {@code spec.migrateFrom.servers} when they name the members of a
 * ZookeeperCluster. Other servers have no owner that the operator could ask.
 *
 * @param clusters all that the operator watches
 */
record MigrationSource(Supplier<Stream<ZookeeperCluster>> clusters) {
  /** Empty once members exist: rejecting the spec would leave a migration half done. */
  Optional<Validated> rejection(ZookeeperCluster cluster, ObservedState state) {
    var move = OriginOf.spec(cluster.getSpec()).move();
    if (move.isEmpty() || state.pods().findAny().isPresent()) {
      return Optional.empty();
    }
    return clusters
        .get()
        .filter(source -> move.get().servers().stream().anyMatch(line -> isMember(line, source)))
        .flatMap(source ->
            NamespaceReference.MIGRATION_SOURCE
                .objection(cluster.getMetadata().getNamespace(), target(source))
                .stream())
        .findFirst()
        .map(refusal -> new Validated.Refused(List.of(refusal)));
  }

  /** Matches {@code <pod>.<service>.<namespace>}, with or without the rest of the domain. */
  private static boolean isMember(ServerLine server, ZookeeperCluster source) {
    var metadata = source.getMetadata();
    var names =
        new Names(metadata.getNamespace(), metadata.getName(), "", OriginOf.spec(source.getSpec()));
    var labels = List.of(server.host().toLowerCase(Locale.ROOT).split("\\.", -1));
    return labels.size() >= 3
        && labels.get(1).equals(names.membersService())
        && labels.get(2).equals(names.namespace());
  }

  private static NamespaceReference.Target target(ZookeeperCluster source) {
    var admitted =
        Optional.ofNullable(source.getSpec())
            .map(ZookeeperClusterSpec::applications)
            .map(ApplicationsSpec::namespaces)
            .orElse(List.of());
    return new NamespaceReference.Target(
        source.getMetadata().getNamespace(),
        source.getMetadata().getName(),
        namespace -> admitted.contains(namespace) || admitted.contains(Ensemble.EVERY_NAMESPACE));
  }
}

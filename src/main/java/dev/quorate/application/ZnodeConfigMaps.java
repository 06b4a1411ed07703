package dev.quorate.application;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.application.tree.RootZnodeOrigin;
import dev.quorate.application.tree.SubtreeOwnership;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads and writes the ConfigMap of a ZookeeperZnode. Its data holds the connection details for
 * applications. It also records that the path was created or adopted for this resource, and its
 * annotations hold the {@link SavedSubtreeState}.
 */
record ZnodeConfigMaps(KubernetesClient client) {
  private static final String GRANTED_ANNOTATION = Labels.GROUP + "/granted";
  private static final String FORMER_USERS_ANNOTATION = Labels.GROUP + "/former-users";
  private static final String OWNER_ANNOTATION = Labels.GROUP + "/owner";
  private static final String FORMER_OWNERS_ANNOTATION = Labels.GROUP + "/former-owners";
  private static final String TOP_NODE_ANNOTATION = Labels.GROUP + "/top-node";

  /**
   * The ConfigMap as it was read from the API server.
   *
   * @param isUnmanaged whether a ConfigMap of this name exists but does not belong to the resource
   */
  record CurrentConfigMap(Optional<ConfigMap> configMap, boolean isUnmanaged) {
    boolean isForPath(String path) {
      return !isUnmanaged
          && configMap
              .map(ConfigMap::getData)
              .map(data -> path.equals(data.get(ConnectionDetails.CHROOT)))
              .orElse(false);
    }

    SavedSubtreeState savedState() {
      return configMap
          .filter(_ -> !isUnmanaged)
          .map(o ->
              new SavedSubtreeState(
                  new SubtreeOwnership(
                      OwnedObjectMetadata.annotation(o, OWNER_ANNOTATION),
                      SubtreeOwnership.parseExpiries(
                          OwnedObjectMetadata.annotation(o, FORMER_OWNERS_ANNOTATION))),
                  parseNames(o, GRANTED_ANNOTATION),
                  parseNames(o, FORMER_USERS_ANNOTATION),
                  RootZnodeOrigin.parse(OwnedObjectMetadata.annotation(o, TOP_NODE_ANNOTATION))))
          .orElse(SavedSubtreeState.NONE);
    }

    private static SortedSet<String> parseNames(ConfigMap configMap, String annotation) {
      return Arrays.stream(OwnedObjectMetadata.annotation(configMap, annotation).split(",", -1))
          .filter(name -> !name.isEmpty())
          .collect(Collectors.toCollection(TreeSet::new));
    }

    ConditionValue nameConflict(ZookeeperZnode znode) {
      return ConditionValue.ofFalse(
          Reason.NAME_CONFLICT,
          ("ConfigMap %s already exists and does not belong to this ZookeeperZnode; rename the"
                  + " ConfigMap or the ZookeeperZnode")
              .formatted(OwnedObjectMetadata.name(znode)));
    }
  }

  CurrentConfigMap read(ZookeeperZnode znode) {
    var configMap =
        Optional.ofNullable(
            client
                .configMaps()
                .inNamespace(znode.getMetadata().getNamespace())
                .withName(OwnedObjectMetadata.name(znode))
                .get());
    return new CurrentConfigMap(
        configMap,
        configMap.filter(o -> !OwnedObjectMetadata.belongsTo(o, znode, Labels.ZNODE)).isPresent());
  }

  void write(
      ZookeeperZnode znode,
      String path,
      SavedSubtreeState savedState,
      CachedEnsemble ensemble,
      CurrentConfigMap current) {
    var annotations =
        new TreeMap<>(
            Map.of(
                GRANTED_ANNOTATION,
                String.join(",", savedState.granted()),
                OWNER_ANNOTATION,
                savedState.ownership().owner(),
                FORMER_OWNERS_ANNOTATION,
                SubtreeOwnership.formatExpiries(savedState.ownership().previousOwners()),
                TOP_NODE_ANNOTATION,
                savedState.rootOrigin().map(RootZnodeOrigin::text).orElse("")));
    if (!savedState.formerUsers().isEmpty()) {
      annotations.put(FORMER_USERS_ANNOTATION, String.join(",", savedState.formerUsers()));
    }
    var metadata = OwnedObjectMetadata.metadata(znode, Labels.ZNODE, annotations);
    var data = ConnectionDetails.entries(ensemble.ensemble(), ensemble.topology(), path);
    boolean isUpToDate =
        current
            .configMap()
            .filter(o -> data.equals(o.getData()))
            .filter(o -> OwnedObjectMetadata.hasDesiredMetadata(metadata, o.getMetadata()))
            .isPresent();
    if (!isUpToDate) {
      current
          .configMap()
          .ifPresent(o -> OwnedObjectMetadata.removeStaleOwner(o, znode, new ObjectWriter(client)));
      new ObjectWriter(client)
          .apply(new ConfigMapBuilder().withMetadata(metadata).withData(data).build());
    }
  }
}

package dev.quorate.tenant.znode;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.acl.CertificateHistory;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads and writes the ConfigMap of a ZookeeperZnode. Its data holds the connection details for
 * applications. It also records that the path was created or adopted for this resource, and its
 * annotations hold the {@link SavedSubtreeState}.
 */
public record ZnodeConfigMaps(KubernetesClient client) {
  /**
   * The ConfigMap as it was read from the API server.
   *
   * @param configMap null if it does not exist
   * @param isUnmanaged whether a ConfigMap of this name exists but does not belong to the resource
   */
  record CurrentConfigMap(ConfigMap configMap, boolean isUnmanaged) {
    boolean isForPath(String path) {
      var data = configMap == null || isUnmanaged ? null : configMap.getData();
      return data != null && path.equals(data.get(ConnectionDetails.CHROOT));
    }

    SavedSubtreeState savedState() {
      if (configMap == null || isUnmanaged) {
        return SavedSubtreeState.NONE;
      }
      var previousOwners = SubtreeOwnership.parseExpiries(annotation(Labels.FORMER_OWNERS));
      return new SavedSubtreeState(
          new SubtreeOwnership(annotation(Labels.OWNER), previousOwners),
          parseNames(annotation(Labels.GRANTED)),
          parseNames(annotation(Labels.GRANTED_BELOW)),
          parseNames(annotation(Labels.FORMER_USERS)),
          new CertificateHistory(
              SubtreeOwnership.parseExpiries(annotation(Labels.CERTIFICATES_SINCE))),
          RootZnodeOrigin.parse(annotation(Labels.TOP_NODE)),
          ProtectionState.parse(annotation(Labels.PROTECT)));
    }

    private String annotation(String key) {
      return OwnedObjectMetadata.annotation(configMap, key);
    }

    private static SortedSet<String> parseNames(String text) {
      return Arrays.stream(text.split(",", -1))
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
    var configMaps = client.configMaps().inNamespace(znode.getMetadata().getNamespace());
    var configMap = configMaps.withName(OwnedObjectMetadata.name(znode)).get();
    boolean isUnmanaged =
        configMap != null && !OwnedObjectMetadata.belongsTo(configMap, znode, Labels.ZNODE);
    return new CurrentConfigMap(configMap, isUnmanaged);
  }

  void write(
      ZookeeperZnode znode,
      String path,
      SavedSubtreeState savedState,
      CachedEnsemble ensemble,
      CurrentConfigMap current) {
    var previousOwners = savedState.ownership().previousOwners();
    var annotations = new TreeMap<String, String>();
    annotations.put(Labels.GRANTED, String.join(",", savedState.granted()));
    annotations.put(Labels.OWNER, savedState.ownership().owner());
    annotations.put(Labels.FORMER_OWNERS, SubtreeOwnership.formatExpiries(previousOwners));
    annotations.put(Labels.TOP_NODE, savedState.rootOrigin().map(RootZnodeOrigin::text).orElse(""));
    annotations.put(Labels.PROTECT, savedState.protection().text());
    // An annotation that exists is emptied, so that the comparison below notices the change.
    Map.of(
            Labels.FORMER_USERS,
            String.join(",", savedState.formerUsers()),
            Labels.GRANTED_BELOW,
            String.join(",", savedState.grantedBelow()),
            Labels.CERTIFICATES_SINCE,
            SubtreeOwnership.formatExpiries(savedState.certificates().knownSince()))
        .forEach((key, text) -> {
          if (!text.isEmpty()
              || (current.configMap() != null && !current.annotation(key).isEmpty())) {
            annotations.put(key, text);
          }
        });
    var metadata =
        OwnedObjectMetadata.metadata(znode, Labels.ZNODE, annotations, ensemble.ensemble());
    var data = ConnectionDetails.entries(ensemble.ensemble(), ensemble.topology(), path);
    var writer = new ObjectWriter(client);
    var existing = current.configMap();
    if (existing != null) {
      if (data.equals(existing.getData())
          && OwnedObjectMetadata.hasDesiredMetadata(metadata, existing.getMetadata())) {
        return;
      }
      OwnedObjectMetadata.removeStaleOwner(existing, znode, writer);
    }
    writer.apply(new ConfigMapBuilder().withMetadata(metadata).withData(data).build());
  }
}

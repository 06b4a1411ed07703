package dev.quorate.tenant.znode.plan;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.acl.CertificateHistory;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.GracePeriod;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The ConfigMap of a ZookeeperZnode. Its data holds the connection details for applications. It
 * also records that the path was created or adopted for this resource, and its annotations hold the
 * {@link SavedSubtreeState}.
 *
 * @param current the ConfigMap with that name, which may belong to something else
 */
public record ZnodeConfigMap(ZookeeperZnode znode, Optional<ConfigMap> current) {

  boolean isForeign() {
    return current.isPresent()
        && !OwnedObjectMetadata.belongsTo(current.get(), znode, Labels.ZNODE);
  }

  /** Returns empty unless the ConfigMap was written for the path that the resource has now. */
  public Optional<SavedSubtreeState> savedState() {
    var path = current.map(ConfigMap::getData).map(data -> data.get(ConnectionDetails.CHROOT));
    if (isForeign() || !path.equals(Optional.of(ZnodePath.of(znode)))) {
      return Optional.empty();
    }
    return Optional.of(
        new SavedSubtreeState(
            new SubtreeOwnership(
                annotation(Labels.OWNER), GracePeriod.parse(annotation(Labels.FORMER_OWNERS))),
            names(Labels.GRANTED),
            names(Labels.GRANTED_BELOW),
            names(Labels.FORMER_USERS),
            new CertificateHistory(GracePeriod.parse(annotation(Labels.CERTIFICATES_SINCE))),
            RootZnodeOrigin.parse(annotation(Labels.TOP_NODE)),
            ProtectionState.parse(annotation(Labels.PROTECT))));
  }

  private String annotation(String key) {
    return current.map(configMap -> OwnedObjectMetadata.annotation(configMap, key)).orElse("");
  }

  private SortedSet<String> names(String key) {
    return Arrays.stream(annotation(key).split(",", -1))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the ConfigMap that saves a state; empty if the current one does. */
  public Optional<ConfigMap> findChange(SavedSubtreeState state, CachedEnsemble ensemble) {
    var metadata =
        OwnedObjectMetadata.metadata(znode, Labels.ZNODE, annotations(state), ensemble.ensemble());
    var data =
        ConnectionDetails.entries(ensemble.ensemble(), ensemble.topology(), ZnodePath.of(znode));
    boolean isCurrent =
        current.isPresent()
            && data.equals(current.get().getData())
            && OwnedObjectMetadata.hasDesiredMetadata(metadata, current.get().getMetadata());
    return isCurrent
        ? Optional.empty()
        : Optional.of(new ConfigMapBuilder().withMetadata(metadata).withData(data).build());
  }

  private Map<String, String> annotations(SavedSubtreeState state) {
    var annotations = new TreeMap<String, String>();
    annotations.put(Labels.FORMER_USERS, String.join(",", state.formerUsers()));
    annotations.put(Labels.GRANTED_BELOW, String.join(",", state.grantedBelow()));
    annotations.put(
        Labels.CERTIFICATES_SINCE, GracePeriod.format(state.certificates().knownSince()));
    // Omit these annotations while they are empty. If the ConfigMap still has a value for one, keep
    // it as an empty string, so that findChange notices the difference.
    annotations
        .entrySet()
        .removeIf(entry -> entry.getValue().isEmpty() && annotation(entry.getKey()).isEmpty());
    annotations.put(Labels.GRANTED, String.join(",", state.granted()));
    annotations.put(Labels.OWNER, state.ownership().owner());
    annotations.put(Labels.FORMER_OWNERS, GracePeriod.format(state.ownership().previousOwners()));
    annotations.put(Labels.TOP_NODE, state.rootOrigin().map(RootZnodeOrigin::text).orElse(""));
    annotations.put(Labels.PROTECT, state.protection().text());
    return annotations;
  }
}

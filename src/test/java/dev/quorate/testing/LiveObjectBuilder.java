package dev.quorate.testing;

import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.RestoreTrialFacts;
import dev.quorate.ensemble.state.ServerConfig;
import dev.quorate.ensemble.state.SourceDirectories;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds a {@link LiveObject}. By default, it has the ensemble's labels and no owner. */
public final class LiveObjectBuilder {
  private final String kind;
  private final String name;
  private String uid;
  private String resourceVersion = "7";
  private boolean managed = true;
  private Optional<String> controllerUid = Optional.empty();
  private Optional<String> controllerName = Optional.empty();
  private Optional<String> clusterOwnerUid = Optional.empty();
  private Optional<String> clusterIp = Optional.empty();
  private Optional<RestoreTrialFacts> restoreTrial = Optional.empty();
  private Set<LiveObject.Flag> flags = Set.of();
  private Optional<Quantity> storageRequest = Optional.empty();
  private Optional<ServerConfig> serverConfig = Optional.empty();
  private Optional<SourceDirectories> sourceDirectories = Optional.empty();

  public LiveObjectBuilder(String kind, String name) {
    this.kind = kind;
    this.name = name;
    uid = "uid-of-" + name;
  }

  public LiveObjectBuilder uid(String value) {
    uid = value;
    return this;
  }

  public LiveObjectBuilder resourceVersion(String value) {
    resourceVersion = value;
    return this;
  }

  public LiveObjectBuilder managed(boolean value) {
    managed = value;
    return this;
  }

  public LiveObjectBuilder controllerUid(Optional<String> value) {
    controllerUid = value;
    return this;
  }

  public LiveObjectBuilder controllerName(Optional<String> value) {
    controllerName = value;
    return this;
  }

  public LiveObjectBuilder ownedByCluster(String clusterUid) {
    clusterOwnerUid = Optional.of(clusterUid);
    return this;
  }

  public LiveObjectBuilder clusterIp(Optional<String> value) {
    clusterIp = value;
    return this;
  }

  public LiveObjectBuilder restoreTrial(Optional<RestoreTrialFacts> value) {
    restoreTrial = value;
    return this;
  }

  public LiveObjectBuilder flags(Set<LiveObject.Flag> value) {
    flags = value;
    return this;
  }

  public LiveObjectBuilder storageRequest(Optional<Quantity> value) {
    storageRequest = value;
    return this;
  }

  public LiveObjectBuilder zooCfg(String content) {
    serverConfig = ServerConfig.parse(Map.of("zoo.cfg", content));
    return this;
  }

  public LiveObjectBuilder sourceDirectories(Optional<SourceDirectories> value) {
    sourceDirectories = value;
    return this;
  }

  public LiveObject build() {
    return new LiveObject(
        kind,
        name,
        uid,
        resourceVersion,
        managed,
        controllerUid,
        controllerName,
        clusterOwnerUid,
        /* terminating= */ false,
        clusterIp,
        restoreTrial,
        /* staleAddressUser= */ Optional.empty(),
        flags,
        storageRequest,
        serverConfig,
        /* commonMetadata= */ Optional.empty(),
        /* controllerRevision= */ Optional.empty(),
        sourceDirectories);
  }
}

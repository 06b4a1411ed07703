package dev.quorate.application;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.application.tree.UserIdentity;
import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.model.Ensemble;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records in the ensemble's namespace which users were ever revoked. A user that is deleted and
 * created again would otherwise get the subject of its revoked certificate.
 */
record RevokedUsers(KubernetesClient client, Ensemble ensemble) {
  /** Beyond this number, one entry stands for all users of the namespace. */
  private static final int MAX_ENTRIES_PER_NAMESPACE = 100;

  boolean contains(ZookeeperUser user) {
    return covers(read(), user);
  }

  void add(ZookeeperUser user) {
    var entries = read();
    if (!covers(entries, user)) {
      var namespace = user.getMetadata().getNamespace();
      long count = entries.stream().filter(entry -> entry.endsWith("." + namespace)).count();
      var key = count < MAX_ENTRIES_PER_NAMESPACE ? nameOf(user) : namespace;
      var secret = AuthSecrets.emptyRevokedUsers(ensemble);
      var writer = new ObjectWriter(client);
      writer.createIfAbsent(secret);
      writer.mergePatch(secret, Map.of("data", Map.of(key, "")));
    }
  }

  private static boolean covers(Set<String> entries, ZookeeperUser user) {
    return entries.contains(nameOf(user)) || entries.contains(user.getMetadata().getNamespace());
  }

  private static String nameOf(ZookeeperUser user) {
    return UserIdentity.nameOf(ResourceID.fromResource(user));
  }

  private Set<String> read() {
    return Optional.ofNullable(client.resource(AuthSecrets.emptyRevokedUsers(ensemble)).get())
        .map(Secret::getData)
        .map(Map::keySet)
        .orElseGet(Set::of);
  }
}

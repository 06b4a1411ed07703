package dev.quorate.tenant.credential.sasl;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The current state of the Secret of a ZookeeperUser, which a tenant may have changed. */
public record PublishedSecret(Map<String, String> data, List<String> ownerUids) {
  public static final PublishedSecret ABSENT = new PublishedSecret(Map.of(), List.of());

  public static PublishedSecret of(Secret secret) {
    return new PublishedSecret(
        Objects.requireNonNullElse(secret.getData(), Map.of()),
        secret.getMetadata().getOwnerReferences().stream().map(OwnerReference::getUid).toList());
  }

  @Override
  public String toString() {
    return "PublishedSecret" + data.keySet();
  }
}

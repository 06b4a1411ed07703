package dev.quorate.tenant.credential.revocation;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;

/**
 * How far the revocations that a user has requested with {@code revoke-at} have come. Annotations
 * of its Secret store this.
 *
 * @param started the request whose credentials were removed from the Secret
 * @param completed the request whose credentials were also removed from all ACLs
 */
public record RevocationProgress(String started, String completed) {

  public static RevocationProgress of(Secret secret) {
    return new RevocationProgress(
        OwnedObjectMetadata.annotation(secret, Labels.REVOCATION_STARTED),
        OwnedObjectMetadata.annotation(secret, Labels.REVOKE_AT));
  }

  public boolean isRunning() {
    return !started.equals(completed);
  }

  public RevocationProgress complete() {
    return new RevocationProgress(started, started);
  }

  public Map<String, String> toAnnotations() {
    return started.isEmpty() && completed.isEmpty()
        ? Map.of()
        : Map.of(Labels.REVOCATION_STARTED, started, Labels.REVOKE_AT, completed);
  }
}

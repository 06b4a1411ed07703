package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;

/** Builds a Secret that belongs to an ensemble from plain-text entries. */
final class TextSecret {
  static final String OPAQUE = "Opaque";

  private TextSecret() {}

  static Secret of(Ensemble ensemble, String name, String type, Map<String, String> entries) {
    return new SecretBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, name))
        .withType(type)
        .withData(SecretData.encode(entries))
        .build();
  }
}

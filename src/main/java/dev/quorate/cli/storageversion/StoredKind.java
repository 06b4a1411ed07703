package dev.quorate.cli.storageversion;

import dev.quorate.model.Sha256;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * One of the operator's resource kinds, with the storage versions that its installed CRD declares.
 */
public record StoredKind(CustomResourceDefinition crd) {
  private static final int HASH_BYTES = 8;

  /** Returns the kind, such as {@code ZookeeperCluster}. */
  public String name() {
    return crd.getSpec().getNames().getKind();
  }

  /** Returns the storage version: the version in which objects are written. */
  public String storageVersion() {
    return crd.getSpec().getVersions().stream()
        .filter(CustomResourceDefinitionVersion::getStorage)
        .findFirst()
        .orElseThrow()
        .getName();
  }

  /** Returns the other versions in which objects may still be stored. */
  public List<String> previousVersions() {
    return crd.getStatus().getStoredVersions().stream()
        .filter(stored -> !stored.equals(storageVersion()))
        .toList();
  }

  String apiVersion() {
    return crd.getSpec().getGroup() + "/" + storageVersion();
  }

  ResourceDefinitionContext context() {
    return new ResourceDefinitionContext.Builder()
        .withGroup(crd.getSpec().getGroup())
        .withVersion(storageVersion())
        .withKind(name())
        .withPlural(crd.getSpec().getNames().getPlural())
        .withNamespaced(true)
        .build();
  }

  /**
   * Returns the hash that an API server reports in discovery once it stores objects in {@link
   * #storageVersion()}.
   */
  String storageVersionHash() {
    var digest = Sha256.of(apiVersion() + "/" + name());
    return Base64.getEncoder().encodeToString(Arrays.copyOf(digest, HASH_BYTES));
  }
}

package dev.quorate.cli.storageversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the API server store the operator's custom resources again in the CRD's storage version.
 * Their spec and status do not change.
 */
public final class StorageVersionMigrator {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final long PAGE_SIZE = 200;
  private static final int MAX_ATTEMPTS = 5;

  private final KubernetesClient client;

  /**
   * The result of rewriting the objects of one kind.
   *
   * @param rewritten how many objects were not yet stored in the current form
   * @param failures one line for each cause that keeps a previous version in use
   */
  public record Result(int objects, int rewritten, List<String> failures) {}

  public StorageVersionMigrator(ApiConnection apiConnection) {
    client = apiConnection.client();
  }

  /**
   * Returns the operator's kinds whose CRDs are installed. Discovery names them, so that no
   * permission to list all CRDs is needed.
   */
  public List<StoredKind> installedKinds() {
    return Stream.ofNullable(client.getApiGroup(Labels.GROUP))
        .flatMap(group -> group.getVersions().stream())
        .flatMap(version -> Stream.ofNullable(client.getApiResources(version.getGroupVersion())))
        .flatMap(list -> list.getResources().stream())
        .map(APIResource::getName)
        .filter(plural -> !plural.contains("/"))
        .distinct()
        .sorted()
        .flatMap(plural -> readKind(plural + "." + Labels.GROUP).stream())
        .toList();
  }

  private Optional<StoredKind> readKind(String crdName) {
    return Optional.ofNullable(
            client.apiextensions().v1().customResourceDefinitions().withName(crdName).get())
        .map(StoredKind::new);
  }

  /**
   * Rewrites all objects of a kind. The previous versions are removed from the CRD's storedVersions
   * only after the objects in all namespaces have been rewritten.
   */
  public Result rewrite(StoredKind kind) {
    requireStorageVersionActive(kind);
    var objects = listAll(kind);
    var failures = new ArrayList<String>();
    int rewritten = 0;
    for (var object : objects) {
      try {
        rewritten += rewrite(kind, object, MAX_ATTEMPTS) ? 1 : 0;
      } catch (KubernetesClientException e) {
        var metadata = object.getMetadata();
        failures.add(
            "%s in %s: %s"
                .formatted(
                    metadata.getName(), metadata.getNamespace(), ApiConnection.messageOf(e)));
      }
    }
    if (failures.isEmpty()
        && !kind.previousVersions().isEmpty()
        && !removePreviousStoredVersions(kind)) {
      failures.add("the CRD was changed while the command was running");
    }
    return new Result(objects.size(), rewritten, failures);
  }

  /** An API server starts to use a changed CRD shortly after it has accepted it. */
  private void requireStorageVersionActive(StoredKind kind) {
    boolean lags =
        Stream.ofNullable(client.getApiResources(kind.apiVersion()))
            .flatMap(list -> list.getResources().stream())
            .filter(resource -> kind.name().equals(resource.getKind()))
            .map(APIResource::getStorageVersionHash)
            .filter(Objects::nonNull)
            .anyMatch(hash -> !hash.equals(kind.storageVersionHash()));
    if (lags) {
      throw new CommandException(
          "The API server does not store %s resources as %s yet. Try again in a few seconds."
              .formatted(kind.name(), kind.storageVersion()));
    }
  }

  private List<GenericKubernetesResource> listAll(StoredKind kind) {
    var objects = new ArrayList<GenericKubernetesResource>();
    String continueToken = null;
    do {
      var page =
          client
              .genericKubernetesResources(kind.context())
              .inAnyNamespace()
              .list(
                  new ListOptionsBuilder()
                      .withLimit(PAGE_SIZE)
                      .withContinue(continueToken)
                      .build());
      objects.addAll(page.getItems());
      continueToken = page.getMetadata().getContinue();
    } while (continueToken != null && !continueToken.isEmpty());
    return objects;
  }

  /**
   * Returns whether the object was rewritten. The API server writes, and increases the
   * resourceVersion, only if the stored bytes differ.
   */
  private boolean rewrite(StoredKind kind, GenericKubernetesResource object, int attempts) {
    var resource =
        client
            .genericKubernetesResources(kind.context())
            .inNamespace(object.getMetadata().getNamespace())
            .resource(object);
    try {
      var stored = resource.patch(MERGE, buildPatch(kind, object));
      return !stored
          .getMetadata()
          .getResourceVersion()
          .equals(object.getMetadata().getResourceVersion());
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return false;
      }
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempts == 1) {
        throw e;
      }
      var current = resource.get();
      return current != null && rewrite(kind, current, attempts - 1);
    }
  }

  private String buildPatch(StoredKind kind, GenericKubernetesResource object) {
    var patch = JsonNodeFactory.instance.objectNode();
    var metadata = patch.putObject("metadata");
    metadata.put("resourceVersion", object.getMetadata().getResourceVersion());
    var owners = object.getMetadata().getManagedFields();
    if (owners.stream().anyMatch(owner -> !kind.apiVersion().equals(owner.getApiVersion()))) {
      var entries = client.getKubernetesSerialization().convertValue(owners, JsonNode.class);
      metadata.set("managedFields", ManagedFieldsConverter.convertTo(kind.apiVersion(), entries));
    }
    return patch.toString();
  }

  /**
   * Does nothing if the CRD has changed in the meantime, because objects may then have been stored
   * in another version.
   */
  private boolean removePreviousStoredVersions(StoredKind kind) {
    var before = kind.crd().getMetadata();
    var unchanged =
        readKind(before.getName())
            .map(StoredKind::crd)
            .filter(
                current -> current.getMetadata().getGeneration().equals(before.getGeneration()));
    unchanged.ifPresent(current ->
        client
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .resource(current)
            .subresource("status")
            .patch(
                MERGE,
                MergePatch.ifUnchanged(current)
                    .with("status.storedVersions", List.of(kind.storageVersion()))
                    .toJson()));
    return unchanged.isPresent();
  }
}

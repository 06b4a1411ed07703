package dev.quorate.cli.adopt.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects of a source as they were before its adoption in place. */
record SavedObjects(StatefulSet statefulSet, List<HasMetadata> all) {
  private static final Map<String, Class<? extends HasMetadata>> TYPES =
      Stream.of(StatefulSet.class, Service.class, PodDisruptionBudget.class, ServiceAccount.class)
          .collect(Collectors.toMap(HasMetadata::getKind, type -> type));

  static Resource<Secret> secret(Steps steps, ResourceNames names) {
    return steps.resource(Secret.class, names.namespace(), names.rollbackSecret());
  }

  /** Reads what the operator has saved. */
  static Optional<SavedObjects> read(Steps steps, ResourceNames names) {
    return Optional.ofNullable(secret(steps, names).get())
        .map(secret -> secret.getData().get(RecordKeys.OBJECTS_JSON))
        .map(data ->
            parse(
                steps,
                names,
                Base64.getDecoder().decode(data),
                "Secret " + names.rollbackSecret()));
  }

  /** Reads manifests as Helm or kubectl print them. Objects of other applications are ignored. */
  static SavedObjects read(Steps steps, ResourceNames names, Path file) {
    try {
      return parse(steps, names, Files.readAllBytes(file), file.toString());
    } catch (IOException _) {
      throw new CommandException(
          "--from-file: cannot read %s. Check that the file exists and is readable."
              .formatted(file));
    }
  }

  private static SavedObjects parse(Steps steps, ResourceNames names, byte[] yaml, String origin) {
    List<HasMetadata> objects;
    try (var documents = new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
      objects =
          documents.readAll().stream()
              .flatMap(document ->
                  document.has("items") ? document.get("items").valueStream() : Stream.of(document))
              .filter(document -> TYPES.containsKey(document.path("kind").asText()))
              .<HasMetadata>map(document ->
                  steps.json().convertValue(document, TYPES.get(document.get("kind").asText())))
              .toList();
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException(
          "%s does not contain valid manifests: %s".formatted(origin, e.getMessage()));
    }
    objects.forEach(object -> object.getMetadata().setNamespace(names.namespace()));
    for (var object : objects) {
      if (object instanceof StatefulSet set
          && set.getMetadata().getName().equals(names.cluster())) {
        return new SavedObjects(set, objects);
      }
    }
    throw new CommandException(
        "%s has no StatefulSet %s. Use the manifests of the source."
            .formatted(origin, names.cluster()));
  }

  /** Returns the saved state of a live object. */
  @SuppressWarnings("unchecked") // An object of the same kind has the same class.
  <T extends HasMetadata> Optional<T> find(T live) {
    return all.stream()
        .filter(saved ->
            saved.getKind().equals(live.getKind())
                && saved.getMetadata().getName().equals(live.getMetadata().getName()))
        .map(saved -> (T) saved)
        .findFirst();
  }
}

package dev.quorate.cli.adopt.source;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.cli.cluster.CommandException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * One revision of a Helm release, which Helm stores as gzipped JSON in a Secret. {@code helm
 * uninstall} and {@code helm rollback} act on the objects in its manifest, whatever the live
 * objects are annotated with.
 */
public record HelmRelease(Secret secret, ObjectNode content) {
  static final String NAME_ANNOTATION = "meta.helm.sh/release-name";
  static final String NAMESPACE_ANNOTATION = "meta.helm.sh/release-namespace";

  private static final String KEY = "release";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final YAMLMapper YAML = new YAMLMapper();

  /** Returns the revisions of the release that installed an object, oldest first. */
  public static List<HelmRelease> revisionsOf(KubernetesClient client, HasMetadata object) {
    var annotations = object.getMetadata().getAnnotations();
    if (!annotations.containsKey(NAME_ANNOTATION)) {
      return List.of();
    }
    String target =
        annotations.getOrDefault(NAMESPACE_ANNOTATION, object.getMetadata().getNamespace());
    return client
        .secrets()
        .inNamespace(
            FluxRelease.of(object).map(flux -> flux.storageNamespace(client)).orElse(target))
        .withLabel("owner", "helm")
        .withLabel("name", annotations.get(NAME_ANNOTATION))
        .list()
        .getItems()
        .stream()
        .map(HelmRelease::decode)
        .filter(release -> release.content().path("namespace").asText().equals(target))
        .sorted(Comparator.comparingInt(release -> release.content().path("version").asInt()))
        .toList();
  }

  static HelmRelease decode(Secret secret) {
    var base64 = Base64.getDecoder();
    try (var json =
        new GZIPInputStream(
            new ByteArrayInputStream(
                base64.decode(base64.decode(secret.getData().getOrDefault(KEY, "")))))) {
      return new HelmRelease(secret, JSON.readValue(json, ObjectNode.class));
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException(
          "Secret %s has Helm's labels, but does not contain a Helm release (%s). Repair or delete it."
              .formatted(secret.getMetadata().getName(), e.getClass().getSimpleName()));
    }
  }

  public String chart() {
    return content.at("/chart/metadata/name").asText();
  }

  /** Returns the Secret without these objects in its manifest; empty if it has none of them. */
  public Optional<Secret> without(Collection<? extends HasMetadata> objects) {
    String remaining = documentsWithout(objects).collect(Collectors.joining());
    return remaining.equals(manifest())
        ? Optional.empty()
        : Optional.of(encode(content.deepCopy().put("manifest", remaining)));
  }

  /** Returns the kind and the name of each object that an uninstall deletes, except for these. */
  public List<String> deletedByUninstall(Collection<? extends HasMetadata> kept) {
    return documentsWithout(kept)
        .map(HelmRelease::parse)
        .filter(object -> object.has("kind"))
        .filter(object ->
            !object.at("/metadata/annotations/helm.sh~1resource-policy").asText().equals("keep"))
        .map(HelmRelease::kindAndName)
        .sorted()
        .toList();
  }

  private String manifest() {
    return content.path("manifest").asText();
  }

  private Stream<String> documentsWithout(Collection<? extends HasMetadata> objects) {
    var names =
        objects.stream()
            .map(object -> object.getKind() + " " + object.getMetadata().getName())
            .toList();
    return Stream.of(manifest().split("(?m)(?=^---\\s*$)"))
        .filter(document -> !names.contains(kindAndName(parse(document))));
  }

  private static String kindAndName(JsonNode object) {
    return object.path("kind").asText() + " " + object.at("/metadata/name").asText();
  }

  private static JsonNode parse(String document) {
    try {
      return YAML.readTree(document);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }

  private Secret encode(ObjectNode changed) {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(JSON.writeValueAsBytes(changed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var base64 = Base64.getEncoder();
    return new SecretBuilder(secret)
        .addToData(KEY, base64.encodeToString(base64.encode(bytes.toByteArray())))
        .build();
  }
}

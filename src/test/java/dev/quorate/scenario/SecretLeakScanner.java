package dev.quorate.scenario;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.EnsembleObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches for the private keys and the password of an ensemble in places where they must not
 * appear.
 */
public final class SecretLeakScanner {
  /** Skips the first line of a key, which is the same in all keys of one type. */
  private static final Pattern UNIQUE_KEY_LINE =
      Pattern.compile("-----BEGIN PRIVATE KEY-----\\n.*\\n(.{20,})\\n");

  private SecretLeakScanner() {}

  /**
   * Returns where secret values were found. Searches all objects other than Secrets, the events,
   * and the logs of all processes.
   */
  public static List<String> findLeaks(RunningCluster cluster, String ensemble, Path work)
      throws IOException {
    var client = cluster.local().client();
    var objects = new EnsembleObjects(client, ensemble).all().toList();
    Map<String, String> texts = new LinkedHashMap<>();
    Stream.of(
            objects.stream().filter(object -> !(object instanceof Secret)),
            Stream.of(cluster.user().resource(ensemble).get()),
            client.events().v1().events().inNamespace("default").list().getItems().stream())
        .flatMap(stream -> stream)
        .map(HasMetadata.class::cast)
        .forEach(o -> texts.put(o.getKind() + " " + o.getMetadata().getName(), toYaml(o)));
    try (var files = Files.walk(work)) {
      for (var log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
        texts.put(log.toString(), Files.readString(log));
      }
    }
    var secrets =
        objects.stream()
            .filter(Secret.class::isInstance)
            .flatMap(s -> sensitiveValues((Secret) s))
            .toList();
    if (secrets.isEmpty()) {
      throw new AssertionError("nothing to look for");
    }
    return texts.entrySet().stream()
        .filter(text -> secrets.stream().anyMatch(text.getValue()::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static String toYaml(HasMetadata object) {
    return Serialization.asYaml(object);
  }

  private static Stream<String> sensitiveValues(Secret secret) {
    var texts = SecretData.decodeAll(secret.getData());
    return Stream.concat(
        Stream.ofNullable(texts.get(ResourceKeys.PASSWORD)),
        texts.values().stream()
            .flatMap(text -> UNIQUE_KEY_LINE.matcher(text).results())
            .map(found -> found.group(1)));
  }
}

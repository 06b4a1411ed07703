package dev.quorate.application.revocation;

import dev.quorate.application.tree.OperatorZnodes;
import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MergePatch;
import dev.quorate.model.RecordKeys;
import dev.quorate.model.SecretData;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.zookeeper.RequestFailedException;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads and writes the record of revocations in a Secret of the ensemble's namespace. A copy in the
 * ensemble's data repairs that Secret after a failover, and the Secret repairs the copy after a
 * restore of older data.
 */
public record RevocationStore(KubernetesClient client, Ensemble ensemble) {
  public String secretName() {
    var metadata = AuthSecrets.emptyRevokedUsers(ensemble).getMetadata();
    return metadata.getNamespace() + "/" + metadata.getName();
  }

  public Revocations read() {
    return parse(client.resource(AuthSecrets.emptyRevokedUsers(ensemble)).get());
  }

  private Revocations parse(Secret secret) {
    var data = Optional.ofNullable(secret).map(Secret::getData).orElseGet(Map::of);
    return new Revocations(ensemble.names().namespace(), SecretData.decodeAll(data));
  }

  /** Writes a change, and returns the result. Repeats it after a concurrent write. */
  public Revocations update(UnaryOperator<Revocations> change) {
    var empty = AuthSecrets.emptyRevokedUsers(ensemble);
    var writer = new ObjectWriter(client);
    var secret = client.resource(empty).get();
    var current = parse(secret);
    var next = change.apply(current);
    if (next.texts().equals(current.texts())) {
      return next;
    }
    if (secret == null) {
      writer.createIfAbsent(empty);
      secret = client.resource(empty).require();
      next = change.apply(parse(secret));
    }
    try {
      writer.mergePatch(
          secret, MergePatch.ifUnchanged(secret).with("data", SecretData.encode(next.texts())));
      return next;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      return update(change);
    }
  }

  /**
   * Gives both the Secret and its copy the entries of the other.
   *
   * @param onRepaired receives the name of each user whose entry in the Secret was missing or
   *     outdated
   */
  public Revocations synchronize(OperatorZnodes znodes, Consumer<String> onRepaired)
      throws RequestFailedException {
    var texts = new TreeMap<String, String>();
    for (var line : znodes.read(RecordKeys.REVOCATIONS).orElse("").lines().toList()) {
      var parts = line.split(" ", 2);
      texts.put(parts[0], parts[parts.length - 1]);
    }
    var stored = read();
    if (stored.texts().equals(texts)) {
      return stored;
    }
    var copy = new Revocations(ensemble.names().namespace(), texts);
    var merged = update(current -> current.merge(copy));
    for (var entry : stored.merge(copy).texts().entrySet()) {
      if (!entry.getValue().equals(stored.texts().get(entry.getKey()))) {
        onRepaired.accept(entry.getKey());
      }
    }
    znodes.write(
        RecordKeys.REVOCATIONS,
        merged.texts().entrySet().stream()
            .map(entry -> entry.getKey() + " " + entry.getValue().replaceAll("\\R", ""))
            .collect(Collectors.joining("\n")));
    return merged;
  }
}

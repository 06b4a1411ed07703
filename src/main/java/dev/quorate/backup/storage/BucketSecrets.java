package dev.quorate.backup.storage;

import dev.quorate.backup.format.MountedSecret;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.TrustManager;

/** What the Secrets of a bucket and of its proxy contribute to a client. */
public record BucketSecrets(
    Bucket bucket, Map<String, String> entries, Optional<HttpProxy.Access> proxy) {

  static BucketSecrets read(Bucket bucket, List<String> keys) throws IOException {
    var entries = new HashMap<String, String>();
    if (bucket.secretDir().isPresent()) {
      var secret = new MountedSecret(bucket.secretDir().get(), bucket.describeSecret());
      for (var key : keys) {
        secret.find(key).ifPresent(text -> entries.put(key, text.strip()));
      }
    }
    var proxy = bucket.proxy();
    return new BucketSecrets(
        bucket, entries, proxy.isPresent() ? Optional.of(proxy.get().read()) : Optional.empty());
  }

  public Optional<String> find(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  public String require(String key) throws IOException {
    var message = "%s has no entry named %s; add it".formatted(bucket.describeSecret(), key);
    return find(key).orElseThrow(() -> new IOException(message));
  }

  /** Returns empty if neither Secret has a CA, so that the runtime's default applies. */
  public Optional<TrustManager[]> trustManagers() throws IOException {
    var cas = new TreeMap<>(proxy.map(HttpProxy.Access::cas).orElse(Map.of()));
    find(ResourceKeys.TLS_CA)
        .ifPresent(pem -> cas.put(ResourceKeys.TLS_CA + " in " + bucket.describeSecret(), pem));
    return cas.isEmpty() ? Optional.empty() : Optional.of(PrivateCaTrust.withAdditionalCas(cas));
  }

  @Override
  public String toString() {
    return entries.keySet().toString();
  }
}

package dev.quorate.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.backup.format.MountedSecret;
import dev.quorate.model.job.ProxySecretKey;
import dev.quorate.model.kubernetes.SecretData;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * The HTTP proxy in front of a backup storage.
 *
 * @param secretDir the directory of the mounted Secret with the {@link ProxySecretKey} entries
 */
public record HttpProxy(URI url, Optional<Path> secretDir) {
  /** How messages name the Secret. */
  static final String SECRET = "the Secret in proxy.secretName";

  /** What a client needs to use the proxy. */
  public record Access(
      URI url, Optional<String> user, Optional<String> password, Optional<String> caPem) {
    Access withoutLogin() {
      return new Access(url, Optional.empty(), Optional.empty(), caPem);
    }

    /** Returns the proxy's CA certificates, if any, by their place in its Secret. */
    Map<String, String> cas() {
      return caPem
          .map(pem -> Map.of(ProxySecretKey.CA.key() + " in " + SECRET, pem))
          .orElse(Map.of());
    }

    /** Returns the header value for Basic authentication. */
    public Optional<String> authorization() {
      return user.flatMap(name -> password.map(secret -> name + ":" + secret))
          .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }

    @Override
    public String toString() {
      return url.toString();
    }
  }

  /** Reads the Secret each time, because a log archive pod outlives a password. */
  public Access read() throws IOException {
    if (url.getHost() == null) {
      throw new IOException(
          "its host is neither a valid name nor an IP address; correct proxy.url");
    }
    if (secretDir.isPresent()) {
      requireSecretOfThisProxy();
    }
    var user = find(ProxySecretKey.USERNAME);
    var password = find(ProxySecretKey.PASSWORD);
    if (user.isPresent() != password.isPresent()) {
      throw new IOException(
          "%s has only one of %s and %s; add the other"
              .formatted(SECRET, ProxySecretKey.USERNAME.key(), ProxySecretKey.PASSWORD.key()));
    }
    return new Access(url, user, password, find(ProxySecretKey.CA));
  }

  /** The message does not quote the entry, which may contain a login. */
  private void requireSecretOfThisProxy() throws IOException {
    var expected = withoutEndSlash(url.toString());
    if (find(ProxySecretKey.URL)
        .map(HttpProxy::withoutEndSlash)
        .filter(expected::equalsIgnoreCase)
        .isEmpty()) {
      throw new IOException(
          "%s is not for this proxy, because its entry %s is missing or differs from proxy.url; set both to the same URL"
              .formatted(SECRET, ProxySecretKey.URL.key()));
    }
  }

  private static String withoutEndSlash(String url) {
    return url.strip().replaceFirst("/$", "");
  }

  private Optional<String> find(ProxySecretKey key) throws IOException {
    if (secretDir.isEmpty()) {
      return Optional.empty();
    }
    return new MountedSecret(secretDir.get(), SECRET)
        .find(key.key())
        .map(SecretData::withoutLineEnd);
  }
}

package dev.quorate.cli.adopt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.adopt.source.SourceCredentials;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts the credentials of a source to fields of the ZookeeperCluster, to ZookeeperUsers, and to
 * the Secrets that they name. Only the Secrets contain credentials.
 */
public final class CredentialsCarryOver {
  private static final int MAX_USER_NAME = 50;
  private static final int HASH_LENGTH = 6;

  private final SourceCredentials credentials;
  private final AdoptionMode mode;
  private final SortedMap<String, Map<String, String>> secrets = new TreeMap<>();
  private final List<Map<String, Object>> users = new ArrayList<>();

  CredentialsCarryOver(SourceCredentials credentials, AdoptionMode mode) {
    this.credentials = credentials;
    this.mode = mode;
  }

  /** Returns how the names of the Secrets for a cluster begin. */
  public static String secretPrefix(String cluster) {
    return cluster + "-previous-";
  }

  /** Returns the data of the Secrets in Base64, by their names. */
  public SortedMap<String, Map<String, String>> secrets() {
    return secrets;
  }

  /** Returns the manifests of the ZookeeperUsers. */
  public List<Map<String, Object>> users() {
    return users;
  }

  /** Adds the fields to {@code spec} and to {@code spec.adopt}. Call it once. */
  void addTo(
      Map<String, Object> spec,
      Map<String, Object> adopt,
      ServerSettings settings,
      VersionTable versions) {
    if (credentials.needsTls()) {
      Map<String, Object> members = new LinkedHashMap<>();
      credentials
          .memberCertificate()
          .ifPresent(data -> members.put("tlsSecretName", secret("member-tls", data)));
      credentials
          .memberLogin()
          .ifPresent(data -> members.put("saslSecretName", secret("member-login", data)));
      adopt.put("members", members);
      spec.put("tls", tls());
    }
    if (credentials.serverCertificate().isPresent()) {
      adopt.put("tlsClientPort", settings.tlsClientPort().orElse(ServerLine.TLS_CLIENT_PORT));
    }
    credentials
        .passwords()
        .filter(passwords -> !passwords.isEmpty())
        .ifPresent(passwords -> {
          adopt.put("logins", List.copyOf(passwords.keySet()));
          passwords.forEach(this::addUser);
        });
    if (credentials.hasSasl()) {
      Map<String, Object> sasl = new LinkedHashMap<>(Map.of("clients", "Accepted"));
      credentials.kerberos().ifPresent(kerberos -> sasl.put("kerberos", kerberos(kerberos)));
      spec.put("sasl", sasl);
      // An installed operator may have an older default, with which it rejects spec.sasl.
      spec.put("version", versions.fallback().toString());
    }
  }

  private Map<String, Object> tls() {
    Map<String, Object> tls = new LinkedHashMap<>(Map.of("clients", "Accepted"));
    credentials
        .serverCertificate()
        .ifPresent(data -> tls.put("certificate", Map.of("secretName", secret("server", data))));
    credentials
        .clientCas()
        .ifPresent(data ->
            tls.put("trustedCAs", List.of(Map.of("secretName", secret("client-ca", data)))));
    return tls;
  }

  private Map<String, Object> kerberos(SourceCredentials.Kerberos kerberos) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("principal", kerberos.principal());
    fields.put("secretName", secret("kerberos", kerberos.files()));
    fields.put("names", kerberos.names());
    if (!kerberos.rules().isEmpty()) {
      fields.put("rules", kerberos.rules());
    }
    return fields;
  }

  private void addUser(String login, String password) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("clusterRef", Map.of("name", mode.name()));
    spec.put("type", "Sasl");
    spec.put("login", login);
    spec.put(
        "passwordSecretName",
        secret(
            "password-" + toName(login),
            SecretData.encode(Map.of(ResourceKeys.PASSWORD, password))));
    users.add(manifest("ZookeeperUser", toName(mode.name() + "-" + login), mode, spec));
  }

  static Map<String, Object> manifest(
      String kind, String name, AdoptionMode mode, Map<String, Object> spec) {
    Map<String, Object> manifest = new LinkedHashMap<>();
    manifest.put("apiVersion", HasMetadata.getApiVersion(ZookeeperCluster.class));
    manifest.put("kind", kind);
    manifest.put("metadata", new TreeMap<>(Map.of("name", name, "namespace", mode.namespace())));
    manifest.put("spec", spec);
    return manifest;
  }

  /** Logins such as Kafka and kafka are different, so a name that had to change gets a hash. */
  private static String toName(String text) {
    String name = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    name = name.substring(0, Math.min(name.length(), MAX_USER_NAME)).replaceAll("^-|-$", "");
    String hash = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, HASH_LENGTH);
    return name.equals(text) ? name : (name + "-" + hash).replaceFirst("^-", "");
  }

  private String secret(String suffix, Map<String, String> data) {
    String name = secretPrefix(mode.name()) + suffix;
    secrets.put(name, data);
    return name;
  }
}

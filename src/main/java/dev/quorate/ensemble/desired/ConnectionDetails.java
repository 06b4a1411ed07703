package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.desired.object.PropertiesText;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the connection ConfigMap that client pods mount or refer to. It has a connect string with
 * all members, because ZooKeeper clients balance better than one virtual IP, and a single endpoint
 * for clients that accept only one address. The upper-case keys can be used directly with {@code
 * envFrom}.
 *
 * <p>The ConfigMap does not exist until the ensemble has formed (had its first quorum), so that a
 * client that waits for it cannot write too early (see {@link ClientServices}).
 */
public final class ConnectionDetails {
  static final String CONNECT_STRING = "connectString";
  static final String ENDPOINT = "endpoint";
  static final String CLIENT_PROPERTIES = "client.properties";

  private static final String EXTERNAL_HOSTS = "outsideHosts";

  /** The key of the client's chroot path. */
  public static final String CHROOT = "ZOOKEEPER_CHROOT";

  /** The chroot of a client that uses the whole tree. */
  private static final String NO_CHROOT = "";

  /** The prefix of the keys for TLS clients while plaintext is also accepted. */
  private static final String TLS_KEY_PREFIX = "tls.";

  /** The path at which an application is expected to mount the Secret with its certificate. */
  private static final String CERTIFICATE_MOUNT_PATH = "/zookeeper-tls";

  private static final String KEY_STORE = "zookeeper.ssl.keyStore.location";
  private static final String SASL_CLIENT = "zookeeper.sasl.client";
  private static final String JUTE_MAXBUFFER = "jute.maxbuffer";

  private ConnectionDetails() {}

  static Optional<ConfigMap> of(Ensemble ensemble, Topology topology) {
    if (!topology.formed()) {
      return Optional.empty();
    }
    return Optional.of(
        new ConfigMapBuilder()
            .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().connectionConfigMap()))
            .withData(entries(ensemble, topology, NO_CHROOT))
            .build());
  }

  /**
   * Returns the entries for all kinds of connections that the members currently accept.
   *
   * @param chroot the client's root path; empty for the root of the tree
   */
  public static SortedMap<String, String> entries(
      Ensemble ensemble, Topology topology, String chroot) {
    return withTlsEntries(
        ensemble, topology, chroot, topology.security().has(Security.Flag.TLS_ONLY_MEMBER));
  }

  private static SortedMap<String, String> withTlsEntries(
      Ensemble ensemble, Topology topology, String chroot, boolean tlsByDefault) {
    var entries = entries(ensemble, topology, chroot, tlsByDefault);
    if (!topology.security().acceptsTlsClients()) {
      return entries;
    }
    var encrypted = tlsEntries(ensemble, topology, chroot);
    if (TlsConfig.rejectsPlaintext(ensemble, topology.security())) {
      return encrypted;
    }
    Stream.of(CLIENT_PROPERTIES, CONNECT_STRING, ENDPOINT, EXTERNAL_HOSTS)
        .filter(encrypted::containsKey)
        .forEach(key -> entries.put(TLS_KEY_PREFIX + key, encrypted.get(key)));
    return entries;
  }

  /**
   * Returns the entries without the key store, for clients that authenticate with a password and
   * have no certificate.
   */
  public static SortedMap<String, String> entriesWithoutCertificate(
      Ensemble ensemble, Topology topology, String chroot) {
    var entries = withTlsEntries(ensemble, topology, chroot, false);
    entries.computeIfPresent(
        TLS_KEY_PREFIX + CLIENT_PROPERTIES,
        (_, properties) -> properties.replaceAll("(?m)^" + Pattern.quote(KEY_STORE) + "=.*\n", ""));
    return entries;
  }

  /** Returns the entries for clients that use TLS with a certificate. */
  public static SortedMap<String, String> tlsEntries(
      Ensemble ensemble, Topology topology, String chroot) {
    return entries(ensemble, topology, chroot, true);
  }

  private static SortedMap<String, String> entries(
      Ensemble ensemble, Topology topology, String chroot, boolean tls) {
    String servers = connectString(ensemble.names(), topology, tls);
    var endpoint = ensemble.names().endpoint();
    var port = tls ? ServerLine.TLS_CLIENT_PORT : ServerLine.CLIENT_PORT;
    var entries = new TreeMap<String, String>();
    entries.put(CLIENT_PROPERTIES, clientProperties(ensemble, topology, servers + chroot, tls));
    entries.put(CONNECT_STRING, servers + chroot);
    entries.put(ENDPOINT, tls ? ResourceNames.toTlsEndpoint(endpoint) : endpoint);
    entries.put("ZOOKEEPER", servers + chroot);
    entries.put(CHROOT, chroot);
    entries.put("ZOOKEEPER_CLIENT_PORT", Integer.toString(port));
    entries.put("ZOOKEEPER_HOST", endpoint.substring(0, endpoint.lastIndexOf(':')));
    entries.put("ZOOKEEPER_HOSTS", servers);
    externalHosts(ensemble, topology, port).ifPresent(hosts -> entries.put(EXTERNAL_HOSTS, hosts));
    return entries;
  }

  /**
   * Returns empty until a majority of voters has an external address, because a client keeps using
   * only the members that it was given.
   */
  private static Optional<String> externalHosts(Ensemble ensemble, Topology topology, int port) {
    var externalServices = ensemble.access().clientService().external();
    var hosts =
        topology.servers().stream()
            .map(ServerLine::id)
            .filter(externalServices::containsKey)
            .sorted()
            .flatMap(id -> externalServices.get(id).address(port).stream())
            .toList();
    return 2 * hosts.size() > externalServices.size()
        ? Optional.of(String.join(",", hosts))
        : Optional.empty();
  }

  /**
   * Prefers the per-member Services, whose addresses do not change, because clients cache DNS
   * results.
   */
  private static String connectString(ResourceNames resourceNames, Topology topology, boolean tls) {
    return topology.servers().stream()
        .sorted(Comparator.comparing(ServerLine::id))
        .flatMap(server -> address(resourceNames, topology, server, tls).stream())
        .collect(Collectors.joining(","));
  }

  private static Optional<String> address(
      ResourceNames resourceNames, Topology topology, ServerLine server, boolean tls) {
    var serverWithPorts =
        resourceNames.isManaged(server) && server.lacksClientPorts()
            ? resourceNames.serverLine(server.id(), server.role())
            : server;
    var plain =
        resourceNames.isManaged(server) && topology.addresses().containsKey(server.id())
            ? Optional.of(resourceNames.endpoint(server.id()))
            : serverWithPorts.client().map(ServerLine.ClientPort::address);
    return tls
        ? server
            .secureClient()
            .map(ServerLine.ClientPort::address)
            .or(() -> plain.map(ResourceNames::toTlsEndpoint))
        : plain;
  }

  /**
   * Returns a properties file for {@code zkCli.sh -client-configuration} and {@code new
   * ZKClientConfig(file)}.
   */
  private static String clientProperties(
      Ensemble ensemble, Topology topology, String connectString, boolean tls) {
    var properties = new TreeMap<String, String>();
    // This is Kafka's property name. ZooKeeper's own clients get the connect string from their
    // caller.
    properties.put("zookeeper.connect", connectString);
    properties.put("zookeeper.client.secure", Boolean.toString(tls));
    if (tls) {
      properties.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
      properties.put(KEY_STORE, CERTIFICATE_MOUNT_PATH + "/" + ResourceKeys.CLIENT_PEM);
      properties.put(
          "zookeeper.ssl.trustStore.location",
          CERTIFICATE_MOUNT_PATH
              + "/"
              + (topology.security().has(Security.Flag.TRUST_STORE)
                  ? ResourceKeys.TRUST_STORE
                  : ResourceKeys.MEMBERS_CA));
    }
    // Without this, a client first looks for a JAAS login context and warns if there is none.
    properties.put(SASL_CLIENT, "false");
    // A client with a lower limit closes its connection when a server sends a larger response.
    Optional.ofNullable(ensemble.config().get(JUTE_MAXBUFFER))
        .ifPresent(size -> properties.put(JUTE_MAXBUFFER, size));
    return PropertiesText.render(properties);
  }

  /**
   * Returns the entries with the client settings for a SASL login instead of the one that disables
   * SASL.
   */
  public static SortedMap<String, String> withSaslLogin(
      SortedMap<String, String> entries, AuthSettings auth) {
    var properties = new TreeMap<>(Map.of(SASL_CLIENT, "true"));
    auth.kerberos()
        .ifPresentOrElse(
            kerberos ->
                properties.put("zookeeper.server.principal", kerberos.principal().toString()),
            // In FIPS mode, which is the default since ZooKeeper 3.9, the client does not use
            // DIGEST-MD5.
            () -> properties.put("zookeeper.fips-mode", "false"));
    var changed = new TreeMap<>(entries);
    changed.replaceAll((key, text) ->
        key.endsWith(CLIENT_PROPERTIES)
            ? text.replace(SASL_CLIENT + "=false\n", PropertiesText.render(properties))
            : text);
    return changed;
  }
}

package dev.quorate.kubeconfig;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts one kubeconfig context to an {@link ApiAccess}: the server address, TLS trust, proxy and
 * user credentials.
 */
record KubeconfigContextResolver(
    Kubeconfig.ResolvedContext context, Map<String, String> environment, InstantSource clock) {

  ApiAccess resolve() {
    var server = server();
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(server.toString())
            .withNamespace(context.namespace().orElse("default"));
    proxy(server).ifPresent(p -> config.withHttpProxy(p.toString()).withHttpsProxy(p.toString()));
    if (!"https".equals(server.getScheme())) {
      // Like kubectl, send no credentials without TLS, because they could be intercepted.
      return new ApiAccess(config.build(), AuthenticationInterceptor.anonymous());
    }
    configureTrust(config, server);
    var user = new KubeconfigUserResolver(context.user(), cluster(), environment, clock);
    var authentication = user.resolve();
    authentication
        .certificate()
        .ifPresent(c ->
            config
                .withClientCertData(c.certificate())
                .withClientKeyData(c.key())
                .withClientKeyAlgo(c.algorithm()));
    return new ApiAccess(
        config.build(),
        new AuthenticationInterceptor(authentication.credential(), user.impersonationHeaders()));
  }

  private Cluster cluster() {
    return context.cluster().entry();
  }

  private URI server() {
    String server =
        Kubeconfig.nonEmpty(cluster().getServer())
            .orElseThrow(
                () -> invalidCluster("has no server field; set it to the URL of the API server"));
    try {
      var uri = new URI(server.contains("://") ? server : "http://" + server);
      if (uri.parseServerAuthority().getHost() == null) {
        throw new URISyntaxException(server, "No host name");
      }
      return uri;
    } catch (URISyntaxException e) {
      throw invalidCluster(
          "has a server field that is not a valid URL: %s; use the form https://host:port"
              .formatted(e.getMessage()));
    }
  }

  private boolean isInsecure() {
    return Boolean.TRUE.equals(cluster().getInsecureSkipTlsVerify());
  }

  private void configureTrust(ConfigBuilder config, URI server) {
    var data = Kubeconfig.nonEmpty(cluster().getCertificateAuthorityData());
    var file = Kubeconfig.nonEmpty(cluster().getCertificateAuthority());
    if (Stream.of(data.isPresent(), file.isPresent(), isInsecure()).filter(is -> is).count() > 1) {
      throw invalidCluster(
          "has more than one of certificate-authority-data,"
              + " certificate-authority and insecure-skip-tls-verify; keep only"
              + " one");
    }
    if (Kubeconfig.nonEmpty(cluster().getTlsServerName())
        .filter(name -> !name.equals(server.getHost()))
        .isPresent()) {
      throw invalidCluster(
          "has a tls-server-name that differs from its server, which is not"
              + " supported; use that host name in the server field instead");
    }
    config
        .withTrustCerts(isInsecure())
        .withDisableHostnameVerification(isInsecure())
        .withCaCertData(data.orElse(null))
        .withCaCertFile(file.orElse(null));
  }

  private Optional<URI> proxy(URI server) {
    return Kubeconfig.nonEmpty(cluster().getProxyUrl())
        .map(url ->
            ProxyEnvironment.parseProxy(
                "The proxy-url of kubeconfig cluster " + context.cluster().name(), url))
        .or(() -> new ProxyEnvironment(environment).findProxyFor(server));
  }

  private ApiAccessException invalidCluster(String problem) {
    return new ApiAccessException(
        "Cluster %s in the kubeconfig %s.".formatted(context.cluster().name(), problem));
  }
}

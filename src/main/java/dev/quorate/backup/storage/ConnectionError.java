package dev.quorate.backup.storage;

import dev.quorate.model.ProxySecretKey;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;

/** Gives the cause and the remedy of a request that got no usable response. */
public record ConnectionError(Exception exception, Route route) {
  /**
   * Where a request went.
   *
   * @param section the section of the spec that describes the storage
   * @param host the host that the request was for, also if it went through a proxy
   * @param hostFields the fields that determine this host
   */
  public record Route(String section, String host, String hostFields, Optional<HttpProxy> proxy) {
    private String field(String name) {
      return section + "." + name;
    }
  }

  /** Whether a repeated request would fail in the same way. */
  public boolean isLasting() {
    return explainLocalDisk().or(this::explainTls).isPresent();
  }

  @Override
  public String toString() {
    return explainLocalDisk()
        .or(this::explainConnect)
        .or(this::explainTls)
        .orElseGet(this::explainTransfer);
  }

  private Optional<String> explainLocalDisk() {
    return Optional.of(VolumeError.POD_DISK_FULL)
        .filter(_ -> causes().stream().anyMatch(VolumeError::isDiskFull));
  }

  /** With a proxy, the pod resolves and connects to nothing else. */
  private Optional<String> explainConnect() {
    var peer = route.proxy().map(proxy -> proxy.url().getHost()).orElse(route.host());
    var field = route.proxy().isPresent() ? "proxy.url" : route.hostFields();
    var hint =
        route.proxy().isPresent()
            ? ""
            : ", or set %s if the pod needs a proxy".formatted(route.field("proxy"));
    if (has(UnknownHostException.class) || has(UnresolvedAddressException.class)) {
      return Optional.of(
          "the host name %s cannot be resolved; check %s and the pod's access to DNS%s"
              .formatted(peer, field, hint));
    }
    if (mentions("Connection refused")) {
      return Optional.of(
          "%s refused the connection; check that the service runs, and the host and port in %s"
              .formatted(peer, route.proxy().isPresent() ? field : route.field("endpoint")));
    }
    return Optional.of(
            "%s cannot be reached; check %s, firewalls and egress NetworkPolicies%s"
                .formatted(peer, field, hint))
        .filter(_ -> isUnreachable());
  }

  private boolean isUnreachable() {
    return has(ConnectException.class)
        || has(NoRouteToHostException.class)
        || mentions("Connect timed out")
        || mentions("Network is unreachable");
  }

  private Optional<String> explainTls() {
    if (mentions("unrecognized SSL message") || mentions("Unrecognized SSL message")) {
      return Optional.of(
          "the port answers without TLS; use http:// or the TLS port in " + urlFields());
    }
    if (has(CertificateExpiredException.class) || has(CertificateNotYetValidException.class)) {
      return Optional.of(
          "the TLS certificate has expired or is not valid yet; renew it, or correct the node's clock");
    }
    if (has(CertPathBuilderException.class) || has(CertPathValidatorException.class)) {
      return Optional.of("the TLS certificate is signed by an unknown CA; " + caRemedy());
    }
    if (has(SSLPeerUnverifiedException.class) || has(CertificateException.class)) {
      return Optional.of(
          "the TLS certificate is not valid for this host (%s); use one of its names in %s"
              .formatted(rootMessage(), urlFields()));
    }
    return Optional.empty();
  }

  private String caRemedy() {
    return "add the CA certificate as ca.crt to the Secret in "
        + route.field("secretName")
        + (route.proxy().isEmpty()
            ? ""
            : " or, if it is the proxy's CA, as %s to %s"
                .formatted(ProxySecretKey.CA.key(), HttpProxy.SECRET));
  }

  private String explainTransfer() {
    return has(SocketTimeoutException.class)
            || has(TimeoutException.class)
            || has(ApiCallAttemptTimeoutException.class)
        ? "the request timed out; check the load of the service, the network to it, and "
            + urlFields()
        : "the request got no valid response (%s); check that the service runs, and the scheme and port in %s"
            .formatted(rootMessage(), urlFields());
  }

  private String urlFields() {
    return route.field("endpoint") + (route.proxy().isPresent() ? " or proxy.url" : "");
  }

  private List<Throwable> causes() {
    return Stream.<Throwable>iterate(exception, Objects::nonNull, Throwable::getCause).toList();
  }

  private boolean has(Class<? extends Exception> type) {
    return causes().stream().anyMatch(type::isInstance);
  }

  private boolean mentions(String text) {
    return causes().stream().anyMatch(cause -> String.valueOf(cause.getMessage()).contains(text));
  }

  private String rootMessage() {
    var root = causes().getLast();
    return Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
  }
}

package dev.quorate.backup.storage;

import dev.quorate.model.job.ProxySecretKey;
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

/**
 * Gives the cause and the remedy of a request that got no usable response.
 *
 * @param host the host that the request was for, also if it went through a proxy
 */
public record ConnectionError(Exception exception, Bucket bucket, String host) {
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
    return causes().stream().anyMatch(VolumeError::isDiskFull)
        ? Optional.of(VolumeError.POD_DISK_FULL)
        : Optional.empty();
  }

  /** With a proxy, the pod resolves and connects to nothing else. */
  private Optional<String> explainConnect() {
    var peer = bucket.proxy().map(proxy -> proxy.url().getHost()).orElse(host);
    var field = bucket.proxy().isPresent() ? "proxy.url" : bucket.hostFields();
    var hint =
        bucket.proxy().isPresent()
            ? ""
            : ", or set %s if the pod needs a proxy".formatted(field("proxy"));
    if (has(UnknownHostException.class) || has(UnresolvedAddressException.class)) {
      return Optional.of(
          "the host name %s cannot be resolved; check %s and the pod's access to DNS%s"
              .formatted(peer, field, hint));
    }
    if (mentions("Connection refused")) {
      return Optional.of(
          "%s refused the connection; check that the service runs, and the host and port in %s"
              .formatted(peer, bucket.proxy().isPresent() ? field : field("endpoint")));
    }
    if (isUnreachable()) {
      return Optional.of(
          "%s cannot be reached; check %s, firewalls and egress NetworkPolicies%s"
              .formatted(peer, field, hint));
    }
    return Optional.empty();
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
    return "add the CA certificate as ca.crt to "
        + bucket.describeSecret()
        + (bucket.proxy().isEmpty()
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

  private String field(String name) {
    return bucket.section() + "." + name;
  }

  private String urlFields() {
    return field("endpoint") + (bucket.proxy().isPresent() ? " or proxy.url" : "");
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

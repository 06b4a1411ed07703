package dev.quorate.backup.storage;

import dev.quorate.model.ProxySecretKey;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;

/**
 * Gives the cause and the remedy of a request that got no usable response.
 *
 * @param host the host that the request was for, also if it went through a proxy
 */
record ConnectionError(Exception exception, S3Bucket bucket, String host) {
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
    var peer = bucket.proxy().map(proxy -> proxy.url().getHost()).orElse(host);
    var field = bucket.proxy().isPresent() ? "proxy.url" : bucketAddressFields();
    var hint = bucket.proxy().isPresent() ? "" : ", or set s3.proxy if the pod needs a proxy";
    if (has(UnknownHostException.class)) {
      return Optional.of(
          "the host name %s cannot be resolved; check %s and the pod's access to DNS%s"
              .formatted(peer, field, hint));
    }
    if (mentions("Connection refused")) {
      return Optional.of(
          "%s refused the connection; check that the service runs, and the host and port in %s"
              .formatted(peer, bucket.proxy().isPresent() ? field : "s3.endpoint"));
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

  private String bucketAddressFields() {
    if (bucket.endpoint().isEmpty()) {
      return "s3.region";
    }
    return bucket.pathStyle() ? "s3.endpoint" : "s3.endpoint, s3.forcePathStyle";
  }

  private Optional<String> explainTls() {
    if (mentions("Unsupported or unrecognized SSL message")) {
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
    return "add the CA certificate as ca.crt to the Secret in s3.secretName"
        + (bucket.proxy().isEmpty()
            ? ""
            : " or, if it is the proxy's CA, as %s to %s"
                .formatted(ProxySecretKey.CA.key(), HttpProxy.SECRET));
  }

  private String explainTransfer() {
    return has(SocketTimeoutException.class) || has(ApiCallAttemptTimeoutException.class)
        ? "the request timed out; check the load of the service, the network to it, and "
            + urlFields()
        : "the request got no valid response (%s); check that the service runs, and the scheme and port in %s"
            .formatted(rootMessage(), urlFields());
  }

  private String urlFields() {
    return bucket.proxy().isPresent() ? "s3.endpoint or proxy.url" : "s3.endpoint";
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

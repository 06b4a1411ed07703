package dev.quorate.model.quorum;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.AuthSettings;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The progress of one server in the changes of authentication that take several rolling restarts.
 * The pod's annotations record it.
 *
 * @param mechanism see {@link AuthSettings.Sasl#mechanism}; empty text without SASL
 */
public record AuthStage(
    Sasl sasl, String mechanism, PreviousCertificate certificate, PreviousLogin login) {
  public static final AuthStage NONE =
      new AuthStage(Sasl.OFF, "", PreviousCertificate.NONE, PreviousLogin.NONE);

  /** Whether clients can or must log in with SASL. */
  public enum Sasl {
    OFF,
    ACCEPTED,
    REQUIRED;

    /** Returns the value in the status. */
    public String text() {
      return toText(this);
    }
  }

  /**
   * What a server does with the certificate of the servers of an adopted ensemble. Two servers can
   * communicate if they are at most one stage apart.
   */
  public enum PreviousCertificate {
    NONE,
    /** The server trusts the previous CA, and presents the operator's certificate. */
    TRUSTED,
    /** The server trusts both CAs, and presents the previous certificate. */
    PRESENTED
  }

  /**
   * What a server does with the SASL login of the servers of an adopted ensemble. Two servers can
   * communicate if they are at most one stage apart.
   */
  public enum PreviousLogin {
    NONE,
    /** The server answers logins, but connects without one. */
    ACCEPTED,
    /** The server also logs in when it connects. */
    SENT,
    /** The server also rejects servers without a login. */
    REQUIRED
  }

  /** Reads the annotations of a pod. A missing or unknown value counts as the first stage. */
  public static AuthStage of(Map<String, String> annotations) {
    return new AuthStage(
        parse(Sasl.values(), annotations.get(Labels.SASL)),
        annotations.getOrDefault(Labels.SASL_MECHANISM, ""),
        parse(PreviousCertificate.values(), annotations.get(Labels.MEMBER_CERTIFICATE)),
        parse(PreviousLogin.values(), annotations.get(Labels.MEMBER_LOGIN)));
  }

  private static <T extends Enum<T>> T parse(T[] stages, String text) {
    return Stream.of(stages)
        .filter(stage -> toText(stage).equals(text))
        .findFirst()
        .orElse(stages[0]);
  }

  private static String toText(Enum<?> stage) {
    return stage.name().charAt(0) + stage.name().substring(1).toLowerCase(Locale.ROOT);
  }

  /** Returns the annotations of a pod. There are none for {@link #NONE}. */
  public Map<String, String> toAnnotations() {
    var annotations = new TreeMap<String, String>();
    if (servesSasl()) {
      annotations.put(Labels.SASL, toText(sasl));
      annotations.put(Labels.SASL_MECHANISM, mechanism);
    }
    if (trustsPreviousCa()) {
      annotations.put(Labels.MEMBER_CERTIFICATE, toText(certificate));
    }
    if (acceptsPreviousLogin()) {
      annotations.put(Labels.MEMBER_LOGIN, toText(login));
    }
    return annotations;
  }

  public boolean servesSasl() {
    return sasl != Sasl.OFF;
  }

  public boolean trustsPreviousCa() {
    return certificate != PreviousCertificate.NONE;
  }

  public boolean acceptsPreviousLogin() {
    return login != PreviousLogin.NONE;
  }
}

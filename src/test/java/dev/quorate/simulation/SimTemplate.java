package dev.quorate.simulation;

import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.TlsStage;

/**
 * Encodes a pod template as a small number, from its settings and its stages of TLS and SASL. A
 * spec names the template with the last stages.
 */
@SuppressWarnings("EnumOrdinal") // The stages are ordered.
final class SimTemplate {
  /** A template with a setting with which servers can follow but not lead. */
  static final int FOLLOWERS_ONLY = 2;

  static final int ENCRYPTED = of(0, TlsStage.REQUIRED, AuthStage.Sasl.OFF);
  static final int MEMBERS_ENCRYPTED = withClientTls(ENCRYPTED, ClientTls.NONE);
  static final int COUNT = 3 * 48;

  /** Adding this value marks a template with TLS as {@link ClientTls#CLOSING}. */
  private static final int CLOSING = 48;

  /** Adding this value marks a template with TLS as {@link ClientTls#NONE}. */
  private static final int WITHOUT_CLIENTS = 2 * CLOSING;

  private SimTemplate() {}

  static int of(int settings, TlsStage tls, AuthStage.Sasl sasl) {
    return settings + 4 * tls.ordinal() + 16 * sasl.ordinal();
  }

  static int settings(int template) {
    return template % 4;
  }

  static TlsStage tls(int template) {
    return TlsStage.values()[template / 4 % 4];
  }

  static AuthStage.Sasl sasl(int template) {
    return AuthStage.Sasl.values()[template / 16 % 3];
  }

  static AuthStage auth(int template) {
    return sasl(template) == AuthStage.Sasl.OFF
        ? AuthStage.NONE
        : new AuthStage(
            sasl(template),
            "DIGEST-MD5",
            AuthStage.PreviousCertificate.NONE,
            AuthStage.PreviousLogin.NONE);
  }

  static ClientTls clientTls(int template) {
    if (template < CLOSING) {
      return ClientTls.impliedBy(tls(template));
    }
    return template < WITHOUT_CLIENTS ? ClientTls.CLOSING : ClientTls.NONE;
  }

  static int withClientTls(int template, ClientTls clientTls) {
    if (clientTls == clientTls(template)) {
      return template;
    }
    return template + (clientTls == ClientTls.CLOSING ? CLOSING : WITHOUT_CLIENTS);
  }

  static int withSasl(int template, AuthStage.Sasl sasl) {
    return of(settings(template), tls(template), sasl);
  }

  static int withOtherTls(int template) {
    return template ^ ENCRYPTED;
  }
}

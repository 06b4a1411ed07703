package dev.quorate.model.job;

/**
 * The keys of the Secret of an HTTP proxy. A user who may create a backup chooses both the Secret
 * and the proxy. So no other Secret of Quorate has these keys, and the Secret names its proxy.
 */
public enum ProxySecretKey {
  /** The only proxy with which the other entries are used. */
  URL,
  USERNAME,
  PASSWORD,
  /** The CA certificates of a proxy that inspects TLS, or whose own URL is https. */
  CA;

  public String key() {
    return "PROXY_" + name();
  }
}

package dev.quorate.model.job;

import dev.quorate.model.kubernetes.ResourceKeys;

/**
 * The keys of the Secret with the credentials for S3 backup storage. The operator mounts these
 * entries into backup and restore pods, which read them.
 */
public enum S3SecretKey {
  ACCESS_KEY_ID("AWS_ACCESS_KEY_ID"),
  SECRET_ACCESS_KEY("AWS_SECRET_ACCESS_KEY"),
  /** Needed only for temporary credentials. */
  SESSION_TOKEN("AWS_SESSION_TOKEN"),
  /** CA certificates that are trusted for the S3 endpoint in addition to the public CAs. */
  CA_CERTIFICATE(ResourceKeys.TLS_CA);

  private final String key;

  S3SecretKey(String key) {
    this.key = key;
  }

  public String key() {
    return key;
  }
}

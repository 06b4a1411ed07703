package dev.quorate.ensemble.desired;

import dev.quorate.model.PasswordDigest;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the Secret of the ZooKeeper superuser, with which the operator reconfigures the ensemble
 * while ACL checks stay enabled. Members mount only the digest, never the password.
 */
public final class SuperuserSecret {
  private SuperuserSecret() {}

  /**
   * Builds the Secret for a password that the caller generated. The Secret is written once and
   * never replaced.
   */
  public static Secret of(Ensemble ensemble, String password) {
    return TextSecret.of(
        ensemble,
        ensemble.names().superuserSecret(),
        TextSecret.OPAQUE,
        Map.of(
            ResourceKeys.DIGEST,
            PasswordDigest.of(PasswordDigest.SUPERUSER, password),
            ResourceKeys.PASSWORD,
            password,
            ResourceKeys.USERNAME,
            PasswordDigest.SUPERUSER));
  }

  /** Builds the Secret with the previous passwords, numbered from the oldest. */
  public static Secret ofOldPasswords(Ensemble ensemble, List<String> passwords) {
    var entries = new TreeMap<String, String>();
    passwords.forEach(password -> entries.put(RecordKeys.OLD_PASSWORD + entries.size(), password));
    return TextSecret.of(
        ensemble, ensemble.names().oldSuperuserPasswordsSecret(), TextSecret.OPAQUE, entries);
  }
}

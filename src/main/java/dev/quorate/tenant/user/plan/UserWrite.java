package dev.quorate.tenant.user.plan;

import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.tenant.credential.ClientCertificateIssuer;
import dev.quorate.tenant.credential.CredentialIssuer;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.revocation.Revocations;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One change that a {@link UserPlan} makes for a user. */
public sealed interface UserWrite {

  /** Changes the ensemble's record of revocations, which other users share. */
  record ChangeRecord(UnaryOperator<Revocations> change) implements UserWrite {}

  /** Writes entries of the members' SASL Secret, unless they have changed since they were read. */
  record PutLogins(List<SaslLogin> logins) implements UserWrite {}

  /** Removes all entries of the user from the members' SASL Secret. */
  record RemoveLogins() implements UserWrite {}

  /** Creates or updates the user's Secret. */
  record ApplySecret(Secret secret) implements UserWrite {

    @Override
    public String toString() {
      return "ApplySecret" + secret.getData().keySet();
    }
  }

  /**
   * Removes credentials from the user's Secret, whichever field manager has written them.
   *
   * @param annotations the annotations to set; a null value removes one
   */
  record ClearSecret(List<String> keys, Map<String, String> annotations) implements UserWrite {

    /** The keys with which a client can log in. */
    static final List<String> CREDENTIAL_KEYS =
        List.of(
            ResourceKeys.PASSWORD,
            CredentialIssuer.NEXT_PASSWORD_KEY,
            SaslCredentials.JAAS_KEY,
            ResourceKeys.TLS_KEY,
            ResourceKeys.TLS_CERTIFICATE,
            ResourceKeys.CLIENT_PEM,
            ClientCertificateIssuer.KEY_STORE);
  }

  /** Writes the user's finalizer and its annotation {@code issued-for} together. */
  record SetFinalizer(boolean isSet, Optional<IssuedFor> issuedFor) implements UserWrite {}

  /** Writes the user's entry in the ensemble's record of issued users. */
  record Register(IssuedUser entry) implements UserWrite {}

  /** Removes the user's entry from the record of issued users. */
  record Unregister() implements UserWrite {}

  /** Keeps the user in memory, from where the ZookeeperZnodes get its logins for their ACLs. */
  record Remember(KnownUser user) implements UserWrite {}

  /** Removes the user from memory. */
  record Forget() implements UserWrite {}

  /**
   * Writes that only {@code spec.whenDeleted} needs. If the API server rejects one, the rest of
   * them are skipped, and the status says why. The plan continues, so that credentials keep
   * working.
   */
  record BestEffort(List<UserWrite> writes) implements UserWrite {}
}

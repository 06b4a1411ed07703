package dev.quorate.tenant.user.plan;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.credential.CaSecrets;
import dev.quorate.tenant.credential.revocation.Denials;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What an ensemble stores about a user, and what it can do for that user now.
 *
 * @param recordName the Secret with the record of revocations, as {@code namespace/name}
 * @param denials what the members deny; empty if they enforce nothing, or it is not known yet
 * @param registered the entry of the user's name in the record of issued users
 * @param loadedRevision the revision of the SASL logins that all serving members have; zero if
 *     unknown
 * @param superuserBlocker why the operator cannot change ACLs
 */
public record EnsembleFacts(
    CachedEnsemble cached,
    Revocations revocations,
    String recordName,
    Optional<Denials> denials,
    IssuedUser registered,
    SaslLogins logins,
    long loadedRevision,
    Optional<ConditionValue> superuserBlocker,
    CaSecrets cas) {

  public static final long UNKNOWN_REVISION = 0;

  boolean hasKerberos() {
    return cached.ensemble().auth().kerberos().isPresent();
  }

  /** Returns the write for a change of the record of revocations, unless it changes nothing. */
  List<UserWrite> changeRecord(UnaryOperator<Revocations> change) {
    return change.apply(revocations).texts().equals(revocations.texts())
        ? List.of()
        : List.of(new UserWrite.ChangeRecord(change));
  }

  /**
   * Returns the write for those entries of the members' Secret that differ from the stored ones.
   */
  List<UserWrite> putLogins(Stream<SaslLogin> entries) {
    var changed =
        entries.filter(login -> !login.equals(logins.byName().get(login.name()))).toList();
    return changed.isEmpty() ? List.of() : List.of(new UserWrite.PutLogins(changed));
  }
}

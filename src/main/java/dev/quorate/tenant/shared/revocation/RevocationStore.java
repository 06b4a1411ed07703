package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.tenant.credential.revocation.Denials;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.zookeeper.session.RequestFailedException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Reads and writes two records of one ensemble: its revoked credentials, and its issued users,
 * whose entries a later revocation needs. Their Secrets are in the ensemble's namespace, so they
 * outlast a user's namespace, and tenants cannot edit them. The revocations also have a copy in a
 * znode, and each repairs the other after a loss or a restore.
 *
 * <p>The store also connects the controllers with the ensemble's {@link RevocationJob}. A listener
 * wakes the job when the revocations change, and the job leaves here which logins the members deny.
 */
public final class RevocationStore {
  private static final String KIND = "revoked-users";

  private final RecordSecrets secrets;
  private final RecordSecrets issuedSecrets;
  private final AtomicBoolean hasUsers = new AtomicBoolean();
  private volatile Ensemble ensemble;
  private volatile Runnable listener = () -> {};
  private volatile Optional<Denials> denials = Optional.empty();
  private volatile Optional<Revocations> parsed = Optional.empty();

  public RevocationStore(KubernetesClient client, Ensemble ensemble) {
    this.ensemble = ensemble;
    secrets = new RecordSecrets(client, KIND, Revocations::mergeTexts);
    issuedSecrets = new RecordSecrets(client, "issued-users", (_, moved) -> moved);
  }

  /** Ignores an older spec, which a slow reconciliation may still have. */
  synchronized void setEnsemble(Ensemble current) {
    var known = ensemble.owner();
    if (!known.uid().equals(current.owner().uid())
        || known.generation() <= current.owner().generation()) {
      ensemble = current;
    }
  }

  /** Sets what runs when the members' records may have to change. */
  void setListener(Runnable onChanged) {
    listener = onChanged;
  }

  public String secretName() {
    var metadata = AuthSecrets.emptyRecord(ensemble, KIND, 0).getMetadata();
    return metadata.getNamespace() + "/" + metadata.getName();
  }

  /** Returns the record, from a cache that lasts one second, or longer for a large record. */
  public Revocations read() {
    return parse(secrets.read(ensemble));
  }

  /**
   * Returns the record as this store last read or wrote it, however long ago, so it can miss an
   * administrator's edit. Reads the Secrets only if they are not cached.
   */
  Revocations lastRead() {
    return parse(secrets.lastRead(ensemble));
  }

  private Revocations parse(SortedMap<String, String> texts) {
    var current =
        parsed
            .map(previous -> previous.withTexts(texts))
            .orElseGet(() -> new Revocations(ensemble.names().namespace(), texts));
    parsed = Optional.of(current);
    return current;
  }

  /** Like {@link #lastRead}, but never sends a request; empty before the first read. */
  Optional<Revocations> lastParsed() {
    return parsed;
  }

  /** Writes a change, and returns the result. Repeats it after a concurrent write. */
  public Revocations update(UnaryOperator<Revocations> change) {
    if (secrets.update(ensemble, texts -> change.apply(parse(texts)).texts())) {
      listener.run();
    }
    return lastRead();
  }

  /**
   * Gives both the Secrets and their copy the entries of the other.
   *
   * @param onRepaired receives the name of each user whose entry in the Secrets was missing or
   *     outdated
   */
  public Revocations synchronize(OperatorZnodes znodes, Consumer<String> onRepaired)
      throws RequestFailedException {
    var text = znodes.read(RecordKeys.REVOCATIONS).orElse("");
    var stored = read();
    if (text.equals(RecordCopy.format(stored))) {
      return stored;
    }
    var copy = stored.withTexts(RecordCopy.parse(text));
    var merged = update(current -> current.merge(copy));
    for (var entry : stored.merge(copy).texts().entrySet()) {
      if (!entry.getValue().equals(stored.texts().get(entry.getKey()))) {
        onRepaired.accept(entry.getKey());
      }
    }
    znodes.write(RecordKeys.REVOCATIONS, RecordCopy.format(merged));
    return merged;
  }

  /** Sets the owner of both records' Secrets, so that they are retained if the PVCs are. */
  void updateOwners() {
    secrets.updateOwners(ensemble);
    issuedSecrets.updateOwners(ensemble);
  }

  /** Returns an entry without a UID if the name is not in the record of issued users. */
  public IssuedUser findIssued(String name) {
    return IssuedUser.parse(issuedSecrets.read(ensemble).getOrDefault(name, ""));
  }

  /** Returns the issued users as this store last read or wrote them, however long ago. */
  public SortedMap<String, IssuedUser> allIssued() {
    var users = new TreeMap<String, IssuedUser>();
    issuedSecrets
        .lastRead(ensemble)
        .forEach((name, text) -> users.put(name, IssuedUser.parse(text)));
    return users;
  }

  public void putIssued(String name, IssuedUser entry) {
    changeIssued(texts -> texts.put(name, entry.toJson()));
  }

  public void removeIssued(String name) {
    changeIssued(texts -> texts.remove(name));
  }

  private void changeIssued(Consumer<Map<String, String>> change) {
    issuedSecrets.update(
        ensemble,
        texts -> {
          var next = new TreeMap<>(texts);
          change.accept(next);
          return next;
        });
  }

  /** Wakes the job for the first user, because members may deny a login that the record lost. */
  public void onUserFound() {
    if (!hasUsers.getAndSet(true)) {
      listener.run();
    }
  }

  boolean hasUsers() {
    return hasUsers.get();
  }

  /** Returns what the members deny; empty if they enforce nothing, or it is not known yet. */
  public Optional<Denials> denials() {
    return denials;
  }

  void setDenials(Denials current) {
    denials = Optional.of(current);
  }

  void forgetDenials() {
    denials = Optional.empty();
  }
}

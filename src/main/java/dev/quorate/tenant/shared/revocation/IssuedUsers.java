package dev.quorate.tenant.shared.revocation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Reads and writes the {@link IssuedUser} of each user name. The entries are in the ensemble's
 * namespace, so they outlast the user's namespace, and tenants cannot edit them.
 */
public final class IssuedUsers {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final RecordSecrets secrets;
  private final Ensemble ensemble;

  IssuedUsers(RecordSecrets secrets, Ensemble ensemble) {
    this.secrets = secrets;
    this.ensemble = ensemble;
  }

  /** Returns an entry without a UID if the name is unknown. */
  public IssuedUser of(String name) {
    return parse(secrets.lastRead(ensemble).getOrDefault(name, ""));
  }

  public SortedMap<String, IssuedUser> all() {
    var users = new TreeMap<String, IssuedUser>();
    secrets.lastRead(ensemble).forEach((name, text) -> users.put(name, parse(text)));
    return users;
  }

  private static IssuedUser parse(String text) {
    try {
      return text.startsWith("{") ? JSON.readValue(text, IssuedUser.class) : IssuedUser.NONE;
    } catch (JsonProcessingException _) {
      // The user's next reconciliation replaces a damaged entry.
      return IssuedUser.NONE;
    }
  }

  /** Writes the entry if it changes, or if its Secret was deleted. */
  public void update(String name, UnaryOperator<IssuedUser> change) {
    secrets.update(
        ensemble,
        texts -> {
          var next = new TreeMap<>(texts);
          next.put(
              name, JSON.valueToTree(change.apply(parse(texts.getOrDefault(name, "")))).toString());
          return next;
        });
    secrets.updateOwners(ensemble);
  }

  /** Removes the entry of a user whose revocation is recorded. */
  public void remove(String name) {
    secrets.update(
        ensemble,
        texts -> {
          var next = new TreeMap<>(texts);
          next.remove(name);
          return next;
        });
  }
}

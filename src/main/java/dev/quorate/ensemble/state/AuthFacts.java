package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.MemberId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * What one reconciliation observed about SASL and about the credentials that the user provides for
 * members.
 *
 * @param loginOwners the ZookeeperUser of each SASL login that members accept, by login
 * @param sessions the client sessions of each serving member with SASL; read only while a change
 *     depends on them
 */
public record AuthFacts(
    Credentials credentials,
    SortedMap<String, String> loginOwners,
    SortedMap<MemberId, Probed<Sessions>> sessions) {
  public static final AuthFacts NONE =
      new AuthFacts(Credentials.NONE, Collections.emptySortedMap(), Collections.emptySortedMap());

  /**
   * The desired content of the members' credentials Secret: the user's Secrets where they are
   * usable, and otherwise the last copy.
   *
   * @param data the entries as Base64
   * @param isWritten whether the Secret has this content
   * @param keyVersions the versions of the keys that the keytab has for the members' principal
   * @param problems why Secrets of the user cannot be used, each with the field and the remedy
   * @param removedClientCas the client CAs that members stop trusting when this content is written
   */
  public record Credentials(
      SortedMap<String, String> data,
      boolean isWritten,
      List<Long> keyVersions,
      List<String> problems,
      List<String> removedClientCas) {
    public static final Credentials NONE =
        new Credentials(Collections.emptySortedMap(), true, List.of(), List.of(), List.of());

    @Override
    public String toString() {
      return "Credentials" + data.keySet() + problems;
    }
  }

  /**
   * The sessions of one member, without those of the operator. A session with only a client
   * certificate is in neither group.
   */
  public record Sessions(Clients withLogin, Clients withoutLogin) {}

  /**
   * A group of sessions.
   *
   * @param names the pods or addresses of some of their clients
   */
  public record Clients(int sessions, List<String> names) {}

  /** Whether the members' Secret has copies of {@code spec.tls.trustedCAs}. */
  public boolean hasClientCas() {
    return credentials.data().keySet().stream()
        .anyMatch(key -> key.startsWith(ResourceKeys.CLIENT_CA_PREFIX));
  }
}

package dev.quorate.desired.config;

import dev.quorate.model.Ensemble;
import dev.quorate.model.RecordLimit;
import java.util.Map;

/**
 * What keeps acknowledged writes and the operator's account safe. Some of it is ZooKeeper's default
 * and said all the same: what stands in zoo.cfg beats the same property on the command line.
 */
final class DataSafetyConfig implements ZooCfgFragment {

  @Override
  public Map<String, String> defaults(Ensemble ensemble) {
    // With ZooKeeper's default, followers cannot read the close of a session with many ephemerals.
    return Map.of(
        RecordLimit.EXTRA_KEY, Long.toString(RecordLimit.ofMember(ensemble.config()).extra()));
  }

  @Override
  public Map<String, String> owned() {
    return Map.ofEntries(
        // A voter whose disk was wiped must not vote with an empty database.
        Map.entry("db.autocreate", "false"),
        // An acknowledged write is on disk.
        Map.entry("forceSync", "yes"),
        // Transaction logs without a snapshot are a damaged volume, not a new one.
        Map.entry("snapshot.trust.empty", "false"),
        // Whoever skips ACLs may rewrite the membership and all data.
        Map.entry("skipACL", "no"),
        // The superuser's digest is made with it, and ACLs would not survive a change.
        Map.entry("DigestAuthenticationProvider.digestAlg", "SHA1"),
        Map.entry("DigestAuthenticationProvider.enabled", "true"));
  }
}

package dev.quorate.tenant.shared;

import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.tenant.acl.PathRules;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.credential.revocation.Denials;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes the access records below {@code /zookeeper/quorate/access}, which the members
 * check in addition to the ACLs. Each record is a znode, so that a member finds it with one lookup
 * and needs no other state.
 *
 * <ul>
 *   <li>{@code subtrees/<path>} has the {@link SubtreeRule} of that path as its data. A znode with
 *       other data is only the parent of further records.
 *   <li>{@code revoked/<first character>/<fingerprint>} denies a login. The fingerprint is the
 *       first 16 characters of the SHA-1 of {@code :<scheme>:<id>}, in Base64 for URLs.
 * </ul>
 *
 * <p>Write them only while all members enforce them. The class also stores which paths tenants keep
 * below a ZookeeperZnode of the ensemble's namespace.
 */
public record AccessRecords(OperatorZnodes znodes) {
  private static final String SUBTREES = RecordKeys.SUBTREES;
  private static final String REVOKED = "access/revoked";

  /** Returns the paths that tenants keep below a path of the ensemble's namespace, if recorded. */
  public Optional<List<String>> findKeptPaths(String path) throws RequestFailedException {
    return znodes.read(keptPathsName(path)).map(text -> text.lines().toList());
  }

  public void setKeptPaths(String path, List<String> kept) throws RequestFailedException {
    znodes.write(keptPathsName(path), String.join("\n", kept));
  }

  private static String keptPathsName(String path) {
    return RecordKeys.TENANT_PATHS + URLEncoder.encode(path, StandardCharsets.UTF_8);
  }

  /** Returns the rule for exactly this path. */
  public Optional<SubtreeRule> findRule(String path) throws RequestFailedException {
    return znodes.read(SUBTREES + path).flatMap(SubtreeRule::parse);
  }

  public void setRule(String path, SubtreeRule rule) throws RequestFailedException {
    znodes.write(SUBTREES + path, rule.text());
  }

  /** Does not replace the rule that the resource of the path has written. */
  public void setRuleIfAbsent(String path, SubtreeRule rule) throws RequestFailedException {
    if (!znodes.create(SUBTREES + path, rule.text()) && findRule(path).isEmpty()) {
      setRule(path, rule);
    }
  }

  /** Returns the rules of a valid path and its ancestors. */
  public PathRules findRules(String path) throws RequestFailedException {
    var rules = new HashMap<String, SubtreeRule>();
    for (var znode : ZnodeBrowser.pathAndAncestors(path)) {
      var text = znodes.read(SUBTREES + znode);
      if (text.isEmpty()) {
        break;
      }
      SubtreeRule.parse(text.get()).ifPresent(rule -> rules.put(znode, rule));
    }
    return new PathRules(path, rules);
  }

  /** Returns the paths below a path that have a rule. */
  public List<String> findPathsBelow(String path) throws RequestFailedException {
    var paths = new ArrayList<String>();
    for (var name : znodes.children(SUBTREES + path)) {
      var child = path + "/" + name;
      findRule(child).ifPresent(_ -> paths.add(child));
      paths.addAll(findPathsBelow(child));
    }
    return paths;
  }

  /** Removes the rule of a path that has one, and keeps the rules below it. */
  public void clearRule(String path) throws RequestFailedException {
    znodes.write(SUBTREES + path, "");
  }

  /** Removes the rules at and below a path. */
  public void deleteRules(String path) throws RequestFailedException {
    znodes.deleteRecursively(SUBTREES + path);
  }

  /**
   * Makes the members deny a login.
   *
   * @param fingerprint as in the record of revocations
   * @param since the time of the revocation in milliseconds, which only the operator reads
   */
  public void deny(String fingerprint, long since) throws RequestFailedException {
    znodes.write(revokedName(fingerprint), Long.toString(since));
  }

  /** Like {@link #deny}, for many fingerprints. */
  void denyAll(Map<String, Long> since) throws RequestFailedException {
    var byParent = new TreeMap<Character, SortedMap<String, String>>();
    since.forEach((fingerprint, time) ->
        byParent
            .computeIfAbsent(fingerprint.charAt(0), _ -> new TreeMap<>())
            .put(revokedName(fingerprint), time.toString()));
    for (var siblings : byParent.values()) {
      znodes.writeSiblings(siblings);
    }
  }

  /**
   * Makes the access records follow the record of revocations. That record may be incomplete or an
   * older copy, so only a readmission that is newer than a denial removes it.
   *
   * @param existing the fingerprints that have an access record
   */
  public Denials apply(Revocations record, Set<String> existing) throws RequestFailedException {
    var revoked = record.deniedSince();
    var missing = new TreeMap<>(revoked);
    missing.keySet().removeIf(existing::contains);
    denyAll(missing);
    var denied = new HashSet<>(existing);
    denied.addAll(missing.keySet());
    for (var readmission : record.readmittedAt().entrySet()) {
      var fingerprint = readmission.getKey();
      if (!existing.contains(fingerprint)) {
        continue;
      }
      long since = deniedSince(fingerprint);
      var revokedAgainAt = revoked.get(fingerprint);
      if (revokedAgainAt == null && since <= readmission.getValue()) {
        readmit(fingerprint);
        denied.remove(fingerprint);
      } else if (revokedAgainAt != null && since < revokedAgainAt) {
        // The newer time keeps an older copy of the record from readmitting the login.
        deny(fingerprint, revokedAgainAt);
      }
    }
    return new Denials(denied, record);
  }

  /** Returns the fingerprints of all denied logins. */
  public Set<String> findDenied() throws RequestFailedException {
    var fingerprints = new HashSet<String>();
    for (var parent : znodes.children(REVOKED)) {
      for (var name : znodes.children(REVOKED + "/" + parent)) {
        fingerprints.add(name.replace('-', '+').replace('_', '/'));
      }
    }
    return fingerprints;
  }

  /** Returns zero if the record has no time. */
  long deniedSince(String fingerprint) throws RequestFailedException {
    var text = znodes.read(revokedName(fingerprint)).orElse("");
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }

  void readmit(String fingerprint) throws RequestFailedException {
    znodes.deleteRecursively(revokedName(fingerprint));
  }

  /** The first character keeps each list of children far below the size limit of a response. */
  private static String revokedName(String fingerprint) {
    var name = fingerprint.replace('+', '-').replace('/', '_');
    return REVOKED + "/" + name.charAt(0) + "/" + name;
  }
}

package dev.quorate.ensemble.diagnosis.sample;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Phrases in a member's log that indicate a problem, each with the diagnostic rule for which they
 * are evidence. They come from the source of ZooKeeper 3.8 and 3.9, the JDK, the start script and
 * the member extension.
 */
public enum LogSignature {
  PEER_UNREACHABLE("PeerUnreachable", "Cannot open channel to "),
  WAITS_FOR_NAME("NameUnresolved", "quorate: waiting until "),
  NAME_UNKNOWN("NameUnresolved", "UnknownHostException", "UnresolvedAddressException"),
  SLOW_FSYNC("SlowLogDisk", "fsync-ing the write ahead log"),
  VOLUME_READ_ONLY("DiskHangs", "Read-only file system"),
  LEAVING_LEADER("DiskHangs", "shutdown Follower"),
  PAUSED("LongPauses", "Detected pause in JVM"),
  SESSION_EXPIRED("SessionsExpiring", "Expiring session 0x"),
  TOO_MANY_CONNECTIONS("ConnectionLimit", "Too many connections"),
  OVERSIZE("OversizeData", "Unreasonable length "),
  AUTH_REFUSED(
      "AuthFailures",
      "Unsuccessful handshake with session",
      "Authentication failed for session",
      "Authentication failed for scheme",
      "Unexpected ensemble name"),
  // The causes precede SASL_REFUSED, because the first signature that a log has is reported.
  KEY_VERSION_MISSING("SaslLoginFailures", "the keytab lacks the key of the ticket"),
  WRONG_PRINCIPAL("SaslLoginFailures", "the ticket is for a different principal"),
  CLOCK_SKEW("SaslLoginFailures", "Clock skew too great"),
  WRONG_MECHANISM("SaslLoginFailures", "GSSHeader did not find the right tag"),
  UNKNOWN_LOGIN("SaslLoginFailures", "DIGEST-MD5: cannot acquire password"),
  WRONG_PASSWORD("SaslLoginFailures", "Mismatched response"),
  SASL_REFUSED("SaslLoginFailures", "failed to SASL authenticate"),
  DIVERGED("DataDivergence", "Digests are not matching"),
  CORRUPT(
      "CorruptData",
      "Unable to load database on disk",
      "is less than the current epoch",
      "No snapshot found, but there are log entries"),
  NOT_LISTED("NotInPeerList", "not in the peer list"),
  LOST_THREAD("UnrecoverableError", "Severe unrecoverable error");

  /**
   * A number directly after the phrase, such as the id of another server. No server id has more
   * digits.
   */
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,9})(?!\\d)");

  /**
   * Log lines that make earlier matches obsolete: the process starts or syncs, or an election
   * starts or ends.
   */
  private static final Map<String, Set<LogSignature>> CLEARED_BY_LINE =
      Map.of(
          "quorate: starting ZooKeeper",
          Set.of(WAITS_FOR_NAME, NAME_UNKNOWN, PEER_UNREACHABLE, LEAVING_LEADER, VOLUME_READ_ONLY),
          "following - broadcast",
          Set.of(VOLUME_READ_ONLY),
          "PeerState set to LOOKING",
          Set.of(LEAVING_LEADER),
          "LEADER ELECTION TOOK",
          Set.of(NAME_UNKNOWN, PEER_UNREACHABLE));

  private final String ruleName;

  @SuppressWarnings("ImmutableEnumChecker") // created by List.of
  private final List<String> phrases;

  LogSignature(String ruleName, String... phrases) {
    this.ruleName = ruleName;
    this.phrases = List.of(phrases);
  }

  /** Returns the name of the rule for which this signature is evidence. */
  public String ruleName() {
    return ruleName;
  }

  /** Returns the phrases. A line matches if it contains any of them. */
  public List<String> phrases() {
    return phrases;
  }

  /**
   * A log line that matches a signature.
   *
   * @param number the number directly after the phrase, if there is one
   */
  record Hit(LogSignature signature, Optional<Integer> number) {}

  /** Returns the signatures whose earlier matches this line makes obsolete. */
  static Set<LogSignature> clearedBy(String line) {
    return CLEARED_BY_LINE.entrySet().stream()
        .filter(entry -> line.contains(entry.getKey()))
        .findFirst()
        .map(Map.Entry::getValue)
        .orElse(Set.of());
  }

  /** Whether a later log line can make a match obsolete. */
  boolean canBeCleared() {
    return CLEARED_BY_LINE.values().stream().anyMatch(entry -> entry.contains(this));
  }

  /** Returns the first signature that the line matches, or empty if it matches none. */
  static Optional<Hit> firstMatch(String line) {
    return Arrays.stream(values()).flatMap(signature -> signature.find(line).stream()).findFirst();
  }

  private Optional<Hit> find(String line) {
    return phrases.stream()
        .filter(line::contains)
        .findFirst()
        .map(phrase -> new Hit(this, numberAt(line, line.indexOf(phrase) + phrase.length())));
  }

  private static Optional<Integer> numberAt(String line, int position) {
    var number = NUMBER.matcher(line).region(position, line.length());
    return number.lookingAt() ? Optional.of(Integer.valueOf(number.group(1))) : Optional.empty();
  }
}

package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.MemberId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of the Secret with the ZooKeeper superuser's credentials.
 *
 * @param missingKeys required keys that the Secret lacks
 * @param outdatedMembers members that reject the Secret's password and whose pods are older than
 *     it, which means that they were started with a different password; excludes members that could
 *     not be checked
 */
public record SuperuserFacts(
    boolean exists, List<String> missingKeys, SortedSet<MemberId> outdatedMembers) {
  public static final SuperuserFacts ABSENT = new SuperuserFacts(false, List.of());
  public static final SuperuserFacts COMPLETE = new SuperuserFacts(true, List.of());

  public SuperuserFacts {
    missingKeys = List.copyOf(missingKeys);
    outdatedMembers = Collections.unmodifiableSortedSet(new TreeSet<>(outdatedMembers));
  }

  /** Creates the facts for a password that no member rejects. */
  public SuperuserFacts(boolean exists, List<String> missingKeys) {
    this(exists, missingKeys, Collections.emptySortedSet());
  }

  public boolean isComplete() {
    return exists && missingKeys.isEmpty();
  }
}

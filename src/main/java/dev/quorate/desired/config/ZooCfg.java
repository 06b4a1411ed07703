package dev.quorate.desired.config;

import dev.quorate.desired.object.PropertiesText;
import dev.quorate.model.AdminServerAddress;
import dev.quorate.model.Ensemble;
import dev.quorate.model.RecordLimit;
import dev.quorate.model.TlsStage;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The static part of zoo.cfg. A key has the value of the first of these that names it:
 *
 * <ol>
 *   <li>what the operator owns,
 *   <li>what the user asks for in {@code spec.config},
 *   <li>the operator's defaults, some of them by ZooKeeper line.
 * </ol>
 *
 * The start script adds what depends on the pod: directories, addresses, the list of servers, and
 * the superuser's digest. ZooKeeper turns a key that it does not know into the system property
 * {@code zookeeper.<key>}, so nearly every option can stand here; the rest is a JVM option ({@link
 * SystemProperties}).
 */
public final class ZooCfg {
  private static final List<ZooCfgFragment> FRAGMENTS =
      List.of(
          new DataSafetyConfig(),
          new MembershipConfig(),
          new ObservationConfig(),
          new TimingConfig(),
          new ConnectionConfig(),
          new DiskConfig(),
          new VersionConfig());

  /** Defaults that came when ensembles ran already: nobody is restarted for them. */
  private static final Set<String> LATER =
      Set.of(
          "fastleader.minNotificationInterval",
          "leaderConnectDelayDuringRetryMs",
          "leader.maxTimeToWaitForEpoch");

  private ZooCfg() {}

  /** What the user asks for, and the operator's defaults where that is nothing. */
  public static SortedMap<String, String> asked(Ensemble ensemble) {
    var keys = new TreeMap<String, String>();
    FRAGMENTS.forEach(fragment -> keys.putAll(fragment.defaults(ensemble)));
    keys.putAll(ensemble.config());
    return keys;
  }

  static String of(Ensemble ensemble, TlsStage stage) {
    return PropertiesText.of(keys(ensemble, stage));
  }

  /** What members are restarted for. */
  static String counted(Ensemble ensemble, TlsStage stage) {
    var keys = keys(ensemble, stage);
    keys.keySet().removeIf(key -> LATER.contains(key) && !ensemble.config().containsKey(key));
    // Running members may lack this key even if spec.config has it, so no value of it counts.
    keys.remove(RecordLimit.EXTRA_KEY);
    TlsConfig.leaveOutLater(ensemble, keys);
    return PropertiesText.of(keys);
  }

  private static SortedMap<String, String> keys(Ensemble ensemble, TlsStage stage) {
    var keys = asked(ensemble);
    keys.keySet().removeIf(SystemProperties::isRead);
    keys.remove(AdminServerAddress.KEY); // It is a matter of each pod.
    keys.putAll(owned());
    keys.putAll(TlsConfig.of(ensemble, stage));
    ObservationConfig.allowWordsOfOthers(ensemble, keys);
    return keys;
  }

  /** Keys that a user cannot set, with the values that they have. */
  public static SortedMap<String, String> owned() {
    var keys = new TreeMap<String, String>();
    FRAGMENTS.forEach(fragment -> keys.putAll(fragment.owned()));
    return keys;
  }
}

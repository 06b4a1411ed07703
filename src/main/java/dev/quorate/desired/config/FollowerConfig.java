package dev.quorate.desired.config;

import dev.quorate.model.Ensemble;
import dev.quorate.model.Keys;
import dev.quorate.model.TlsStage;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a server needs of {@code zoo.cfg} that only follows, and serves nobody. */
public final class FollowerConfig {
  private static final Set<String> SHARED =
      Set.of("tickTime", "initLimit", "syncLimit", "closeSessionTxn.enabled");
  private static final Set<String> OF_MEMBERS = Set.of("sslQuorum", "portUnification", "fips-mode");
  private static final String QUORUM = "ssl.quorum.";

  private FollowerConfig() {}

  /**
   * @param certificates the folder with those of the members
   */
  public static Map<String, String> of(Ensemble ensemble, TlsStage stage, String certificates) {
    var keys = new TreeMap<>(ZooCfg.asked(ensemble));
    keys.keySet().retainAll(SHARED);
    TlsConfig.of(ensemble, stage)
        .forEach((key, value) -> {
          if (key.startsWith(QUORUM) || OF_MEMBERS.contains(key)) {
            keys.put(key, value);
          }
        });
    if (stage.servesTls()) {
      keys.put(QUORUM + "keyStore.location", certificates + "/" + Keys.MEMBER);
      keys.put(QUORUM + "trustStore.location", certificates + "/" + Keys.MEMBERS_CA);
    }
    return keys;
  }
}

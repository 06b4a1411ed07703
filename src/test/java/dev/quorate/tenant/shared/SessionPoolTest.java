package dev.quorate.tenant.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.RunningSettings;
import dev.quorate.ensemble.lookup.SaslState;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Topologies;
import dev.quorate.zookeeper.znode.TreeSession;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SessionPoolTest {

  @AutoClose private final EmbeddedZooKeeper server = EmbeddedZooKeeper.start();
  private final AtomicInteger opened = new AtomicInteger();
  private final EnsembleCache ensembles = new EnsembleCache();
  private final SessionPool pool =
      new SessionPool(
          ensembles,
          _ -> {
            opened.incrementAndGet();
            return server.superuserSession();
          });

  private static CachedEnsemble ensembleAt(String address) {
    return ensembleAt(address, AccessEnforcement.COMPLETE);
  }

  private static CachedEnsemble ensembleAt(String address, AccessEnforcement access) {
    var ensemble = Ensembles.of(1).build();
    return new CachedEnsemble(
        ensemble,
        Topologies.formed(ensemble),
        Optional.empty(),
        Optional.empty(),
        List.of(address),
        OptionalLong.empty(),
        true,
        SaslState.OFF,
        new RunningSettings(true, false, Set.of(), false, access));
  }

  @Test
  void reconciliationsShareASessionUntilTheAddressesChange() {
    var ensemble = ensembleAt("first:2181");
    var moved = ensembleAt("second:2181");
    try (pool) {
      var sessions = Stream.generate(() -> pool.shared(ensemble)).limit(20).toList();
      assertThat(opened).hasValue(1);
      sessions.forEach(TreeSession::close);

      pool.shared(moved).close();

      assertThat(opened).hasValue(2);
    }
  }

  /** Otherwise each change would add sessions, until they exceed the members' connection limit. */
  @Test
  void changesOfTheEnsembleLeaveOneSession() throws Exception {
    var first = ensembleAt("first:2181", AccessEnforcement.inactive("no user yet"));
    try (pool) {
      for (var state : List.of(first, ensembleAt("first:2181"), ensembleAt("second:2181"))) {
        ensembles.put(state.id(), state);
        for (var known : List.of(state, first)) {
          try (var session = pool.shared(known)) {
            assertThat(session.readAcl("/")).isPresent();
          }
        }
      }

      assertThat(opened).hasValue(2);
      Eventually.passes(() -> assertThat(server.connectionCount()).isOne());
    }
  }

  @Test
  void exclusiveSessionHasOneBorrowerAtATime() {
    var ensemble = ensembleAt("first:2181");
    try (pool;
        var _ = pool.exclusive(ensemble)) {
      pool.exclusive(ensemble).close();
      pool.exclusive(ensemble).close();

      assertThat(opened).hasValue(2);
    }
  }

  @Test
  void sessionStaysOpenUntilItsLastBorrowerReturnsIt() throws Exception {
    try (var session = pool.shared(ensembleAt("first:2181"))) {
      pool.close();
      assertThat(session.readAcl("/")).isPresent();
    }

    Eventually.passes(() -> assertThat(server.connectionCount()).isZero());
  }

  @Test
  @Tag("slow")
  void idleSessionIsClosed() throws Exception {
    try (var session = pool.shared(ensembleAt("first:2181"))) {
      assertThat(session.readAcl("/")).isPresent();
    }

    Eventually.passes(() -> assertThat(server.connectionCount()).isZero());
  }
}

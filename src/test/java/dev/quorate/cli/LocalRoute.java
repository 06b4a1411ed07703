package dev.quorate.cli;

import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.testing.EmbeddedZooKeeper;
import java.net.URI;
import java.util.Optional;

/** A route that leads to a server in the test's process. */
record LocalRoute(String host, int port) implements MemberRoutes.Route {
  static MemberRoutes to(EmbeddedZooKeeper server) {
    var address = URI.create("//" + server.address());
    return (_, _, _, _) -> new LocalRoute(address.getHost(), address.getPort());
  }

  @Override
  public Optional<String> failure() {
    return Optional.empty();
  }

  @Override
  public void close() {
    // Nothing was opened.
  }
}

package dev.quorate.cli.tree;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.cluster.Tunnel;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.model.quorum.HostName;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Reads znodes from the first member that answers, and changes the member if that one fails. */
public final class MemberSession implements AutoCloseable {
  private static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofSeconds(5));

  private final MemberRoutes routes;
  private final ApiConnection apiConnection;
  private final SessionAccess access;
  private final String cluster;
  private final Supplier<Collection<PodSummary>> pods;
  private String member = "";
  private MemberRoutes.Route route;
  private ZnodeBrowser browser;

  /**
   * @param pods in the order of preference; read after each failure, because a new pod has a new IP
   */
  public MemberSession(
      MemberRoutes routes,
      ApiConnection apiConnection,
      SessionAccess access,
      String cluster,
      Supplier<Collection<PodSummary>> pods) {
    this.routes = routes;
    this.apiConnection = apiConnection;
    this.access = access;
    this.cluster = cluster;
    this.pods = pods;
  }

  /**
   * Sends the queries at the same time. They are repeated only once, because they may be what made
   * the member fail.
   *
   * @throws CommandException if no member answers
   */
  public List<ZnodeLookup> lookUp(List<ZnodeBrowser.Query> queries) {
    for (boolean isRetry = false; ; isRetry = true) {
      if (browser == null) {
        connect();
      }
      try {
        return browser.lookUp(queries);
      } catch (RequestFailedException e) {
        close();
        if (isRetry) {
          throw new CommandException(
              "Cannot read from %s: %s. If the members are slow, raise --request-timeout."
                  .formatted(member, e.getMessage()));
        }
      }
    }
  }

  private void connect() {
    String failure = "no pod is running";
    var failedLast = Comparator.comparing((PodSummary pod) -> pod.name().equals(member));
    for (var pod : pods.get().stream().filter(PodSummary::isRunning).sorted(failedLast).toList()) {
      member = pod.name();
      route = routes.open(apiConnection.client(), apiConnection.namespace(), pod, access.port());
      browser =
          new CuratorZooKeeperAdmin(apiConnection.timeout(TIMEOUTS))
              .openBrowser(HostName.withPort(route.host(), route.port()), access.login());
      try {
        browser.lookUp(List.of(new ZnodeBrowser.Query("/", false)));
        return;
      } catch (RequestFailedException e) {
        failure = member + ": " + route.failure().orElse(e.getMessage());
        close();
      }
    }
    throw Tunnel.unreachable(
        "Cannot connect to any member of %s: %s.".formatted(cluster, failure),
        new CommandHints(apiConnection.namespace(), cluster));
  }

  @Override
  public void close() {
    if (browser != null) {
      browser.close();
      route.close();
      browser = null;
    }
  }
}

package dev.quorate.cli.console;

import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.p;
import static j2html.TagCreator.text;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.cluster.StopSignal;
import dev.quorate.cli.console.ConsoleServer.Page;
import dev.quorate.cli.screen.ClusterCheckup;
import dev.quorate.cli.screen.ClusterList;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.Tone;
import dev.quorate.cli.tree.MemberTreeReader;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Builds the pages of the web console, and reads the data on each request. Once an ensemble's page
 * has been opened, its members are polled every few seconds for the plots.
 */
public final class ConsolePages implements ConsoleServer.Pages, AutoCloseable {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9.]*");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final CommandContext context;
  private final ApiConnection apiConnection;
  private final Function<ClusterFacts, ClusterCheckup> examine;
  private final Function<List<ZookeeperCluster>, Map<ZookeeperCluster, String>>
      findInactiveOperators;
  private final ClusterReader reader;
  private final Map<String, RequestHistory> histories = new ConcurrentHashMap<>();
  private final StopSignal stopSignal = new StopSignal();

  /**
   * Creates the pages.
   *
   * @param examine finds the problems of an ensemble
   * @param findInactiveOperators returns a warning for each ensemble without an active operator
   */
  public ConsolePages(
      CommandContext context,
      ApiConnection apiConnection,
      Function<ClusterFacts, ClusterCheckup> examine,
      Function<List<ZookeeperCluster>, Map<ZookeeperCluster, String>> findInactiveOperators) {
    this.context = context;
    this.apiConnection = apiConnection;
    this.examine = examine;
    this.findInactiveOperators = findInactiveOperators;
    this.reader = new ClusterReader(apiConnection, context);
  }

  @Override
  public Page render(String path, String argument) {
    var parts = path.substring(1).split("/", -1);
    var breadcrumbs = new LinkedHashMap<String, String>();
    try {
      if (path.equals("/")) {
        return new Page(200, clusterListHtml());
      }
      var rootPath = parts.length == 1 ? "./" : "../".repeat(parts.length - 1);
      breadcrumbs.put(apiConnection.namespace(), rootPath);
      if (!NAME.matcher(parts[0]).matches()) {
        throw new CommandException("This page does not exist.");
      }
      var resource = new ClusterFinder(apiConnection).require(parts[0]);
      if (parts.length == 1) {
        return new Page(200, clusterPage(resource).html(breadcrumbs));
      }
      breadcrumbs.put("zkc/" + parts[0], rootPath + parts[0]);
      if (parts.length == 2 && parts[1].equals("znodes")) {
        return znodePage(parts[0], argument.isEmpty() ? "/" : argument, breadcrumbs);
      }
      return new Page(404, Html.page("Not found", breadcrumbs, h1("This page does not exist")));
    } catch (CommandException e) {
      return errorPage(404, "Not found", breadcrumbs, e.getMessage());
    } catch (KubernetesClientException e) {
      return errorPage(502, "Kubernetes API error", breadcrumbs, apiConnection.explain(e));
    }
  }

  private Page errorPage(
      int status, String title, Map<String, String> breadcrumbs, String message) {
    var text = apiConnection.options().addToCommands(message);
    return new Page(status, Html.page(title, breadcrumbs, h1(title), p(text)));
  }

  private String clusterListHtml() {
    var clusters = new ClusterFinder(apiConnection).listInNamespace();
    var inactive = findInactiveOperators.apply(clusters);
    var namespace = apiConnection.namespace();
    return Html.page(
        namespace,
        Map.of(),
        h1("Ensembles in namespace " + namespace),
        each(
            inactive.values().stream().distinct().toList(),
            warning -> p(Html.withTone(Tone.BAD, apiConnection.options().addToCommands(warning)))),
        clusters.isEmpty()
            ? p(
                text(
                    "There is no ZookeeperCluster in namespace %s. To view a different namespace, run: "
                        .formatted(namespace)),
                code(apiConnection.options().addToCommands("kubectl zk console -n NAMESPACE")))
            : Html.of(
                ClusterList.table(
                    clusters,
                    inactive.keySet(),
                    reader.findFailingResources(clusters),
                    false,
                    context.clock().instant()),
                name -> a(name.text()).withHref(name.text())));
  }

  private ClusterPage clusterPage(ZookeeperCluster resource) {
    var history =
        histories.computeIfAbsent(resource.getMetadata().getName(), _ -> startPolling(resource));
    var facts = reader.readWithMembers(resource);
    return new ClusterPage(facts, examine.apply(facts), history, apiConnection.options());
  }

  private RequestHistory startPolling(ZookeeperCluster resource) {
    var history = new RequestHistory();
    var members = new LiveMemberReader(context.routes(), apiConnection);
    Thread.ofVirtual()
        .name("console")
        .start(() -> {
          try {
            do {
              reader
                  .readPods(resource)
                  .ifKnown()
                  .ifPresent(pods ->
                      history.add(
                          context.clock().instant(), members.readRequestCounts(pods.values())));
            } while (stopSignal.waitUntil(stopSignal.nanos() + POLL_INTERVAL.toNanos()));
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
    return history;
  }

  private Page znodePage(String name, String path, Map<String, String> breadcrumbs) {
    ZnodeBrowser.findPathError(path)
        .ifPresent(reason -> {
          throw new CommandException("%s is not a valid znode path: %s.".formatted(path, reason));
        });
    var facts = reader.readWithoutMembers(name);
    try {
      var access = SessionAccess.of(apiConnection, facts);
      var tree =
          new MemberTreeReader(
              context, apiConnection, access, ZnodePage.MAX_CHILDREN, ZnodePage.MAX_WIDTH);
      var page =
          new ZnodePage(
              new CommandHints(apiConnection.namespace(), name),
              apiConnection.options(),
              path,
              tree.read(name, facts.requirePods(), path, 1));
      return new Page(200, page.html(breadcrumbs));
    } catch (CommandException e) {
      return errorPage(502, "Cannot connect", breadcrumbs, e.getMessage());
    }
  }

  @Override
  public void close() {
    stopSignal.finish();
  }
}

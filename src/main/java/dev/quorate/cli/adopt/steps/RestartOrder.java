package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;
import static dev.quorate.cli.adopt.steps.Progress.waiting;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.ServerMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which pod of a source restarts next. Readiness alone is not enough, because the probes of
 * most charts also succeed for a server without a quorum.
 */
record RestartOrder(List<Server> servers) {

  /**
   * The state of one pod.
   *
   * @param mode unknown, with the reason, unless the server is serving and its pod is ready
   * @param dominant whether its weight makes it a quorum on its own
   */
  record Server(String pod, boolean outdated, Probed<ServerMode> mode, boolean dominant) {
    boolean leads() {
      return mode.equals(Probed.known(ServerMode.LEADER))
          || mode.equals(Probed.known(ServerMode.STANDALONE));
    }
  }

  /**
   * Returns the outdated servers: first those that serve nobody or dominate, and the leader last.
   */
  List<Server> remaining() {
    return servers.stream()
        .filter(Server::outdated)
        .sorted(
            Comparator.comparing((Server server) -> server.mode().ifKnown().isPresent())
                .thenComparing(server -> !server.dominant())
                .thenComparing(Server::leads))
        .toList();
  }

  /** Checks that all servers serve under one leader, except for the one that restarts next. */
  Progress checkHealth() {
    var next = remaining().stream().findFirst();
    for (var server : servers) {
      if (!next.equals(Optional.of(server))
          && server.mode() instanceof Probed.Unknown<ServerMode>(String reason)) {
        return waiting("%s is not serving: %s".formatted(server.pod(), reason));
      }
    }
    long leaders = servers.stream().filter(Server::leads).count();
    return leaders != 1 && servers.size() > 1
        ? waiting("%d servers report that they are the leader".formatted(leaders))
        : DONE;
  }
}

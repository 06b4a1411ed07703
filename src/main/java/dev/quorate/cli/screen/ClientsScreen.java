package dev.quorate.cli.screen;

import dev.quorate.api.ProblemStatus;
import dev.quorate.cli.cluster.ClientPods;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.TextPage;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The output of the {@code clients} command: the sessions by client address, and the clients that
 * the operator reports as missing. Its components are the document for scripts.
 *
 * @param unknown why some members' clients are not listed
 * @param unknownPods why some clients' pods are not named
 * @param missing the operator's {@code ClientsMissing} problem; null if there is none
 * @param missingUnknown why the operator cannot tell whether clients are missing; null if it can
 */
public record ClientsScreen(
    List<Client> clients,
    List<String> unknown,
    List<String> unknownPods,
    ProblemStatus missing,
    String missingUnknown) {

  /** The sessions from one address. */
  public record Client(
      String address, String pod, List<String> users, int sessions, List<String> members) {}

  public static ClientsScreen of(ClientSurvey survey, ClientPods pods, ClusterFacts facts) {
    var clients = new ArrayList<Client>();
    membersByAddress(survey)
        .forEach((address, members) ->
            clients.add(
                new Client(
                    address,
                    pods.nameOf(address),
                    pods.usersOf(address),
                    members.size(),
                    members.stream().distinct().toList())));
    return new ClientsScreen(
        clients,
        survey.unknown(),
        pods.unknown(),
        facts.problems().stream()
            .filter(problem -> "ClientsMissing".equals(problem.rule()))
            .findFirst()
            .orElse(null),
        OperatorHealth.missingDiagnosisReason(facts).orElse(null));
  }

  /** Returns, for each client address, the member of each of its sessions. */
  private static SortedMap<String, List<String>> membersByAddress(ClientSurvey survey) {
    SortedMap<String, List<String>> sessions = new TreeMap<>();
    survey
        .members()
        .forEach((pod, connections) ->
            connections
                .ifKnown()
                .orElse(List.of())
                .forEach(connection ->
                    sessions.computeIfAbsent(connection.host(), _ -> new ArrayList<>()).add(pod)));
    return sessions;
  }

  public List<String> lines(ColorMode colorMode) {
    var textPage = new TextPage(colorMode);
    var table = new Table("ADDRESS", "POD", "USERS", "SESSIONS", "MEMBERS");
    for (var client : clients) {
      var users = client.users().isEmpty() ? null : String.join(",", client.users());
      table.addRow(
          client.address(),
          client.pod(),
          users,
          client.sessions(),
          String.join(",", client.members()));
    }
    if (clients.isEmpty()) {
      textPage.line(
          unknown.isEmpty()
              ? "No connected clients found."
              : "The members that answered have no clients.");
    } else {
      textPage.table(table);
    }
    unknown.forEach(textPage::paragraph);
    unknownPods.forEach(textPage::paragraph);
    return textPage.blankLine().paragraph(missingClientsMessage()).toLines();
  }

  private String missingClientsMessage() {
    if (missing != null) {
      return "Since %s: %s".formatted(missing.since(), missing.message());
    }
    return missingUnknown == null
        ? "The operator reports no missing clients."
        : "Whether clients are missing is unknown: " + missingUnknown;
  }
}

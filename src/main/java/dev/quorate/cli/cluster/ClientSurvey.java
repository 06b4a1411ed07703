package dev.quorate.cli.cluster;

import dev.quorate.cli.text.CommandHints;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The client connections of the members, and the members that could not be asked for them.
 *
 * @param members by pod name, without the pods whose server is not running
 */
public record ClientSurvey(Map<String, Probed<List<ClientConnection>>> members) {
  /** Adds the terminating pods to the answers. They are not asked, but may still have clients. */
  public static ClientSurvey of(
      Collection<PodSummary> pods, Map<String, Probed<List<ClientConnection>>> answers) {
    var members = new TreeMap<>(answers);
    pods.stream()
        .filter(pod -> pod.state().equals("Terminating"))
        .forEach(pod -> members.put(pod.name(), Probed.unknown("the pod is terminating")));
    return new ClientSurvey(members);
  }

  /** Throws unless at least one member has answered. */
  public static <T> void requireAnswer(Map<String, Probed<T>> answers, CommandHints hints) {
    if (answers.values().stream().noneMatch(Probed.Known.class::isInstance)) {
      var reasons = new ArrayList<String>();
      podsByReason(answers).forEach((reason, pods) -> reasons.add(pods + ": " + reason));
      throw Tunnel.unreachable(
          "The clients of %s are unknown, because no member %s."
              .formatted(
                  hints.cluster(),
                  answers.isEmpty() ? "is running" : "answered. " + String.join(". ", reasons)),
          hints);
    }
  }

  /** Describes what is missing; empty if all members have answered. */
  public List<String> unknown() {
    if (members.isEmpty()) {
      return List.of("The clients are unknown, because no member is running.");
    }
    return podsByReason(members).entrySet().stream()
        .map(e -> "The clients of %s are unknown: %s.".formatted(e.getValue(), e.getKey()))
        .toList();
  }

  public static Map<String, String> podsByReason(Map<String, ? extends Probed<?>> answers) {
    Map<String, String> pods = new LinkedHashMap<>();
    answers.forEach((pod, answer) -> {
      if (answer instanceof Probed.Unknown<?>(String reason)) {
        pods.merge(reason, pod, (first, second) -> first + ", " + second);
      }
    });
    return pods;
  }
}

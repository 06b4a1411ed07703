package dev.quorate.simulation;

import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The history that the ensemble's data belongs to, and the requests that replace it.
 *
 * @param marker the marker of the request that began the history; empty text for a bootstrap
 * @param begun the markers of all requests that have begun a history
 * @param requests what the operator has stored about the requests
 * @param passedTrial the marker of the last restore whose trial has passed
 * @param isOutageWanted whether the user has asked for something that stops the members
 * @param violation why the newest history should not have begun; empty text if it was right
 */
record Lineage(
    String marker,
    Set<String> begun,
    RequestHistory requests,
    String passedTrial,
    boolean isOutageWanted,
    String violation) {
  static final Lineage ORIGINAL =
      new Lineage("", Set.of(), new RequestHistory("uid", List.of()), "", false, "");

  Lineage begin(String newMarker, String newViolation) {
    var all = new HashSet<>(begun);
    boolean isRepeated = !newMarker.isEmpty() && !all.add(newMarker);
    return new Lineage(
        newMarker,
        all,
        requests,
        passedTrial,
        isOutageWanted,
        isRepeated ? "the request has run before" : newViolation);
  }

  /** Returns the markers of all requests that the operator has seen. */
  List<String> knownMarkers() {
    return requests.requests().stream().map(Lineage::markerOf).toList();
  }

  Optional<Request> findRequest(String requestMarker) {
    return requests.requests().stream()
        .filter(request -> markerOf(request).equals(requestMarker))
        .findFirst();
  }

  boolean isVoid(String requestMarker) {
    return findRequest(requestMarker).filter(request -> request.state().isVoid()).isPresent();
  }

  static String markerOf(Request request) {
    return request.kind() == Request.Kind.RESTORE
        ? NewHistoryRequest.restoreMarker(request.value())
        : request.value();
  }

  Lineage withRequests(RequestHistory stored) {
    return new Lineage(marker, begun, stored, passedTrial, isOutageWanted, violation);
  }

  Lineage withOutageWanted(boolean isWanted) {
    return new Lineage(marker, begun, requests, passedTrial, isWanted, violation);
  }

  Lineage withPassedTrial(String requestMarker) {
    return new Lineage(marker, begun, requests, requestMarker, isOutageWanted, violation);
  }
}

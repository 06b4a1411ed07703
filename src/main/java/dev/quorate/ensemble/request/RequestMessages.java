package dev.quorate.ensemble.request;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.request.Request.Kind;
import dev.quorate.ensemble.request.Request.State;
import dev.quorate.model.CancelCommands;
import dev.quorate.model.Reason;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceNames;
import java.util.Locale;
import java.util.Optional;

/** Describes the destructive requests of one ensemble for its status and events. */
public record RequestMessages(ResourceNames names) {

  /** Returns the notice that a request may still start, with the command that cancels it. */
  public Blocker pending(Request request) {
    return notice(
        Reason.REQUEST_PENDING,
        request,
        "%s has not started yet%s. To cancel it: %s"
            .formatted(
                describe(request),
                request.state() == State.WAITING
                    ? ", and expires at " + RequestExpiry.after(request.since())
                    : "",
                cancelCommand(request)));
  }

  /** Returns the notice that the operator ignores a request, and why. */
  public Blocker ignored(Request request) {
    var cause =
        switch (request.state()) {
          case EXPIRED -> "it could not start within " + RequestExpiry.TEXT;
          case REFUSED -> "the ensemble had a quorum when it was requested";
          case INHERITED -> "it already existed when this ZookeeperCluster was created";
          case FINISHED -> "a request with this value has already run";
          default -> "a request with this value has already run or was canceled";
        };
    var remedy =
        request.kind() == Kind.REPLACEMENT
            ? "If you still want it, run: "
                + ShellLine.format(
                    "kubectl zk replace %s -n %s --member %s",
                    names.cluster(), names.namespace(), request.value())
            : "If you still want it, give the annotation a new value, for example by appending a space and the time. Otherwise remove it: "
                + cancelCommand(request);
    return notice(
            Reason.REQUEST_EXPIRED,
            request,
            "%s will not run, because %s. %s".formatted(describe(request), cause, remedy))
        .about(request.value());
  }

  /** Returns the notice that removing the annotation did not cancel a restore or recovery. */
  public Blocker withdrawnTooLate(Request request) {
    return Blocker.of(
        Reason.RECOVERING,
        "%s had already started when it was withdrawn, so the operator completes it%s"
            .formatted(
                describe(request),
                request.kind() == Kind.RESTORE ? "; keep spec.restoreFrom until then" : ""));
  }

  /**
   * Returns the step of a running restore or recovery.
   *
   * @param stage the reason of the planner's current stage
   */
  public Optional<String> findStep(Request request, Reason stage) {
    if (request.kind() == Kind.REPLACEMENT) {
      return Optional.empty();
    }
    var step =
        switch (request.state()) {
          case WAITING, HELD ->
              Optional.of("step 2 of 4: all members stop").filter(_ -> stage == Reason.RECOVERING);
          case STARTED -> Optional.of("step 3 of 4: the first member loads the data");
          case SERVING ->
              Optional.of("step 4 of 4: the other members copy the data")
                  .filter(_ -> stage != Reason.QUORUM_LOST);
          default -> Optional.<String>empty();
        };
    return step.map(text -> "%s is running (%s)".formatted(describe(request), text));
  }

  private static Blocker notice(Reason reason, Request request, String message) {
    return request.kind() == Kind.REPLACEMENT
        ? Blocker.of(reason, request.value(), message)
        : Blocker.of(reason, message);
  }

  private static String describe(Request request) {
    return (request.kind() == Kind.REPLACEMENT ? "the %s of %s" : "the %s \"%s\"")
        .formatted(request.kind().name().toLowerCase(Locale.ROOT), request.value());
  }

  private String cancelCommand(Request request) {
    return request.kind() == Kind.REPLACEMENT
        ? CancelCommands.keepMember(names.namespace(), request.value())
        : CancelCommands.removeAnnotation(
            names.namespace(), names.cluster(), request.kind().annotation());
  }
}

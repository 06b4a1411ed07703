package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.Eventually;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The checks of one edit. The running ensemble shows what the edit changes, and every other state
 * is compared with that.
 */
final class EditChecks {

  private final EditSetup setup;
  private final Edit edit;
  private final CompletableFuture<Effect> effect = new CompletableFuture<>();

  private record Effect(Snapshot before, Snapshot after) {

    List<String> paths() {
      return after.decisiveChangesSince(before);
    }
  }

  EditChecks(EditSetup setup, Edit edit) {
    this.setup = setup;
    this.edit = edit;
  }

  /** Lets the checks of the other states fail if {@link #checkRevert} ends without an effect. */
  void failWith(CompletableFuture<Void> revert) {
    var _ =
        revert.exceptionally(cause -> {
          effect.completeExceptionally(cause);
          return null;
        });
  }

  /** Makes the edit in a running ensemble, and applies the previous manifest. */
  void checkRevert(Situation situation) throws Exception {
    var previous = situation.spec();
    var edited = Specs.merge(previous, edit.set());
    if (edit.outcome().type() == Outcome.Type.REJECTED) {
      assertThatThrownBy(() -> situation.apply(edited)).hasMessageContaining("is invalid");
      return;
    }
    var sandbox = situation.sandbox();
    var before = Snapshot.ofEverything(sandbox);
    var pods = memberPodUids(sandbox);
    situation.apply(edited);
    situation.subject().awaitStatus(expectedStatus());
    effect.complete(new Effect(before, Snapshot.ofEverything(sandbox)));
    if (edit.isTriedInStates(setup.kind())) {
      var current = memberPodUids(sandbox);
      pods.keySet().retainAll(current.keySet());
      assertThat(current).as("the pods after an edit without a restart").containsAllEntriesOf(pods);
    }
    if (!edit.permanent()) {
      situation.apply(previous);
      situation.subject().awaitStatus(setup.ready());
      awaitOnlyDocumentedTraces(sandbox, before);
    }
    situation.checkData();
  }

  private void awaitOnlyDocumentedTraces(Sandbox sandbox, Snapshot before) {
    Eventually.passes(() -> {
      var reverted = Snapshot.ofEverything(sandbox);
      var changes = reverted.changesSince(before);
      var unexpected = changes.stream().filter(path -> !edit.mayRemain(path)).toList();
      assertThat(reverted.differencesFrom(before, unexpected)).as("traces of the edit").isEmpty();
      assertThat(changes.isEmpty()).as("nothing stays").isEqualTo(edit.stays() == null);
    });
  }

  private static Map<String, String> memberPodUids(Sandbox sandbox) {
    return sandbox.memberPods().stream()
        .collect(Collectors.toMap(p -> p.getMetadata().getName(), p -> p.getMetadata().getUid()));
  }

  private List<String> expectedStatus() {
    return edit.outcome().texts().isEmpty() ? setup.ready() : edit.outcome().texts();
  }

  /** Makes the edit in a state, and reverts it there. */
  void checkInState(Situation situation, State state) throws Exception {
    var previous = situation.spec();
    editInState(situation, state);
    if (!edit.permanent()) {
      situation.apply(previous);
      awaitRevertInState(situation, state);
    }
    if (state.servesClients()) {
      situation.checkData();
    }
  }

  /** A field that causes the state is not reverted. */
  private void awaitRevertInState(Situation situation, State state) {
    if (edit.fields(setup.kind()).stream().anyMatch(f -> Specs.has(state.patch(), f.path()))) {
      return;
    }
    var paths = effect.join().paths().stream().filter(path -> !edit.mayRemain(path)).toList();
    Eventually.passes(() -> {
      if (!saysThatItWaits(situation.subject().currentStatus(), state)) {
        assertEffect(situation, effect.join().before(), paths);
      }
    });
  }

  /** Makes the edit in a state, and expects its effect once the ensemble runs again. */
  void checkAfterState(Situation situation, State state) throws Exception {
    editInState(situation, state);
    situation.resume(expectedStatus());
    Eventually.passes(() -> assertEffect(situation, effect.join().after(), effect.join().paths()));
  }

  private void editInState(Situation situation, State state) {
    var expected = effect.join();
    situation.apply(Specs.merge(situation.spec(), edit.set()));
    Eventually.passes(
        () -> {
          String status = situation.subject().currentStatus();
          if (edit.always() || !saysThatItWaits(status, state)) {
            assertEffect(situation, expected.after(), expected.paths());
            assertThat(edit.outcome().texts()).allMatch(status::contains, "is in the status");
          }
        },
        situation.subject()::status);
  }

  private boolean saysThatItWaits(String status, State state) {
    if (!setup.isCluster()) {
      // A storage check ends in every state.
      return (!status.contains("Ready=True") && !status.contains("CheckingStorage"))
          || edit.waits().stream().anyMatch(status::contains);
    }
    return (state.suspendsEdits() && status.contains(state.report()))
        || edit.waits().stream().anyMatch(status::contains);
  }

  private static void assertEffect(Situation situation, Snapshot expected, List<String> paths) {
    assertThat(Snapshot.ofEverything(situation.sandbox()).differencesFrom(expected, paths))
        .as("what is not in effect, although the status does not say that it waits")
        .isEmpty();
  }
}

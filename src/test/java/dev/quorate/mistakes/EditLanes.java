package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Turns the rows of one setup into cases, with one lane for each state. */
final class EditLanes {

  /** Chooses the cases to run. */
  interface Selection {
    boolean includes(String name, boolean knownFault);
  }

  private final EditSetup setup;
  private final Selection selection;
  private final Map<State, EditLane> lanes = new EnumMap<>(State.class);
  private final EditLane dependencyLane;

  EditLanes(Platform platform, EditSetup setup, Selection selection) {
    this.setup = setup;
    this.selection = selection;
    for (var state : State.values()) {
      lanes.put(
          state,
          new EditLane(
              platform,
              setup,
              situation -> {
                situation.start();
                situation.enter(state);
              }));
    }
    dependencyLane = new EditLane(platform, setup, Situation::startEnsemble);
    setup.edits().forEach(this::addEdit);
    if (!setup.deletions().isEmpty()) {
      List.of(State.values()).forEach(this::addDeletions);
    }
    var dependency = setup.dependsOn();
    if (dependency != null && selection.includes(setup + "/dependsOn", dependency.knownFault())) {
      dependencyLane.add(setup + "/dependsOn", this::checkDependency);
    }
  }

  EditLane running() {
    return lanes.get(State.RUNNING);
  }

  List<EditLane> others() {
    var others = new ArrayList<>(lanes.values());
    others.remove(running());
    others.add(dependencyLane);
    return others;
  }

  /** The last edit of a setup also shows that an edit takes effect when the state ends. */
  private void addEdit(Edit edit) {
    var checks = new EditChecks(setup, edit);
    String name = "%s/%s/".formatted(setup, edit.name(setup.kind()));
    var states =
        lanes.keySet().stream()
            .filter(state -> state == State.RUNNING || edit.isTriedInStates(setup.kind()))
            .filter(state -> selection.includes(name + state, edit.knownFault().contains(state)))
            .toList();
    if (states.isEmpty()) {
      return;
    }
    running().add(name + State.RUNNING, checks::checkRevert);
    checks.failWith(running().results().get(name + State.RUNNING));
    boolean isLast = edit.equals(setup.edits().getLast());
    for (var state : states) {
      if (state != State.RUNNING) {
        lanes
            .get(state)
            .add(
                name + state,
                isLast
                    ? situation -> checks.checkAfterState(situation, state)
                    : situation -> checks.checkInState(situation, state));
      }
    }
  }

  private void addDeletions(State state) {
    var lane = lanes.get(state);
    if (state == State.RUNNING && selection.includes(setup + "/objects", false)) {
      lane.add(setup + "/objects", this::checkThatEveryObjectIsDeleted);
    }
    for (var deletion : setup.deletions()) {
      String name = "%s/%s/%s".formatted(setup, deletion.object(), state);
      if (selection.includes(name, deletion.knownFault().contains(state))) {
        lane.add(
            name,
            situation ->
                new DeletionCheck(
                        situation, deletion.object(), deletion.unwatched(), deletion.waits())
                    .run());
      }
    }
    String name = "%s/repairs/%s".formatted(setup, state);
    if (selection.includes(name, false)) {
      lane.add(name, situation -> situation.resume(setup.ready()));
    }
  }

  /** Objects that differ only in the number of their member count as one. */
  private void checkThatEveryObjectIsDeleted(Situation situation) {
    var rows =
        Table.editSetups().stream()
            .flatMap(other -> other.deletions().stream())
            .map(deletion -> deletion.object().replaceAll("\\d", ""))
            .toList();
    assertThat(situation.sandbox().managedObjects())
        .filteredOn(object -> !object.getMetadata().getOwnerReferences().isEmpty())
        .extracting(DeletionCheck::nameOf)
        .filteredOn(object -> !rows.contains(object.replaceAll("\\d", "")))
        .as("objects without a row in %s", Table.EDITS_FILE)
        .isEmpty();
  }

  /** The ensemble gets the setting first, so the resource has never been ready without it. */
  private void checkDependency(Situation situation) throws Exception {
    situation.enter(State.HELD);
    situation.applyEnsemble(Specs.merge(setup.ensembleSpec(), setup.dependsOn().set()));
    situation.enter(State.HELD);
    situation.apply(setup.firstSpec());
    situation.subject().awaitStatus(List.of("Ready=False", setup.dependsOn().says()));
    situation.resume(setup.ready());
  }
}

package dev.quorate.ensemble.planner.cure;

import java.util.List;
import java.util.function.Consumer;

/** A row of the {@link CureTable}: a change of the spec that a page of the manual names. */
sealed interface Cure {
  /** The file name of a runbook or a troubleshooting page, without {@code .md}. */
  String page();

  /** The fields that the row accounts for, such as {@code spec.config.initLimit}. */
  List<String> fields();

  /**
   * The planner can decide.
   *
   * @param settings the part of the spec that the ensemble has during the incidents
   * @param patch the prescribed change, as a merge patch of the spec
   * @param outcome checks the ensemble after the change, in each of the incidents
   */
  record Planned(
      String page,
      List<Incident> incidents,
      String settings,
      String patch,
      Consumer<TroubledEnsemble> outcome)
      implements Cure {
    @Override
    public List<String> fields() {
      return NamedFields.ofSpec(TroubledEnsemble.parse(patch)).toList();
    }

    Planned from(String newSettings) {
      return new Planned(page, incidents, newSettings, patch, outcome);
    }

    Planned then(Consumer<TroubledEnsemble> newOutcome) {
      return new Planned(page, incidents, settings, patch, newOutcome);
    }
  }

  /**
   * The cure needs real servers, or does not involve the planner.
   *
   * @param test the class below {@code dev.quorate} and the method, as {@code
   *     scenario.SomeIT#method}
   */
  record TestedElsewhere(String page, List<String> fields, String test) implements Cure {}

  /** The page names the fields, but the problem cannot hold back a change to them. */
  record NotApplicable(String page, List<String> fields, String reason) implements Cure {}
}

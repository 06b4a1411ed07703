package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.AccessRulesCheck;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.spec.Ensemble;
import java.util.ArrayList;
import java.util.List;

/** Warns about what only the user can change in an ensemble that needs access rules. */
final class AccessRulesWarnings {
  private static final String READ_ONLY_MODE = "readonlymode.enabled";

  private AccessRulesWarnings() {}

  static List<SpecWarning> of(Ensemble ensemble, ObservedState state) {
    if (state.recordedAccessRules() == AccessRulesStage.NONE) {
      return List.of();
    }
    var check = new AccessRulesCheck(ensemble, state);
    List<SpecWarning> warnings = new ArrayList<>();
    if (ensemble.voters() == 1) {
      check
          .findOutdatedSingleVoter()
          .map(text -> warn("spec.replicas", text))
          .ifPresent(warnings::add);
    }
    check.findUnableMembers().map(text -> warn("spec.image", text)).ifPresent(warnings::add);
    if (Boolean.parseBoolean(ensemble.config().get(READ_ONLY_MODE))) {
      warnings.add(
          warn(
              "spec.config." + READ_ONLY_MODE,
              "members with access rules do not enter read-only mode, which would ignore those rules. Remove this key"));
    }
    return List.copyOf(warnings);
  }

  private static SpecWarning warn(String field, String message) {
    return new SpecWarning(Reason.SPEC_WARNING, field, message);
  }
}

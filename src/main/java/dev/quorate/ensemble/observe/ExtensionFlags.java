package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.EnumSet;
import java.util.Set;

/** Reads which parts of the members' extension a pod has. They do not enter its revision. */
final class ExtensionFlags {
  private ExtensionFlags() {}

  static Set<PodFacts.Flag> of(Pod pod) {
    var annotations = NullSafe.annotations(pod.getMetadata());
    var flags = EnumSet.noneOf(PodFacts.Flag.class);
    if (!annotations.containsKey(Labels.SYNC_GUARD)) {
      flags.add(PodFacts.Flag.NO_SYNC_GUARD);
    }
    if (annotations.containsKey(Labels.SYNC_GUARD_REPORT)) {
      flags.add(PodFacts.Flag.REPORTS_SYNC_GUARD);
    }
    if (!annotations.containsKey(Labels.ACCESS_RULES)) {
      flags.add(PodFacts.Flag.NO_ACCESS_RULES);
    }
    return flags;
  }
}

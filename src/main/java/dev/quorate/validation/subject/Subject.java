package dev.quorate.validation.subject;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.model.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * What the rules look at.
 *
 * @param spec with its sections, lists and maps filled in; single values stay null when absent
 * @param running what the members run now, when there are some
 * @param ran the same when one of them answered last, perhaps now
 * @param requestLimit the largest jute.maxbuffer that they run with
 * @param users whom a change of encryption could lock out
 * @param applied the settings that the ensemble's data was written with
 */
public record Subject(
    ObjectMeta metadata,
    ZookeeperClusterSpec spec,
    OperatorDefaults defaults,
    Tables tables,
    Optional<ZooKeeperVersion> running,
    Optional<ZooKeeperVersion> ran,
    OptionalLong requestLimit,
    LoggedIn users,
    AppliedConfig applied) {

  /** Asks about the pods of all members, and about those that observers have instead. */
  public void eachPod(BiConsumer<String, PodSettingsSpec> question) {
    question.accept("spec.pod", spec.pod());
    if (spec.observers().pod() != null) {
      question.accept("spec.observers.pod", spec.observers().pod());
    }
  }
}

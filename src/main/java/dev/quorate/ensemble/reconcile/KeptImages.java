package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.PinnedVersion;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ReleaseImages;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.ResourceNames;
import io.fabric8.kubernetes.api.model.Container;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the built-in images that an ensemble already has. Each release has its own member images,
 * and an operator upgrade must not restart members to replace them (decision 79).
 */
record KeptImages(AcceptedSpec accepted, ObservedState state, ResourceNames names) {
  /** Returns the defaults with this ensemble's images instead of those of this release. */
  OperatorDefaults applyTo(OperatorDefaults defaults) {
    return defaults
        .withBuiltInImages(officialImages(defaults))
        .withBuiltInImages(accepted.stored().isEmpty() ? ofTemplates() : accepted.builtInImages());
  }

  /**
   * An image with the official name may be on the nodes or in a mirror. It is kept only if a member
   * has run its version, so that an ensemble that cannot pull it gets the image of the release.
   */
  private Map<String, String> officialImages(OperatorDefaults defaults) {
    var used = templates().flatMap(KeptImages::image).toList();
    var images = new HashMap<String, String>();
    Stream.concat(new PinnedVersion(state, names).find().stream(), state.runningVersions())
        .filter(version -> defaults.builtInImages().containsKey(version.toString()))
        .filter(version -> used.contains(OperatorDefaults.officialImage(version)))
        .forEach(
            version -> images.put(version.toString(), OperatorDefaults.officialImage(version)));
    return images;
  }

  /** Only replaces a lost record, because a template may still have a removed spec.image. */
  private Map<String, String> ofTemplates() {
    var images = new HashMap<String, String>();
    for (var template : templates().toList()) {
      template
          .version()
          .ifPresent(version ->
              image(template)
                  .filter(image -> ReleaseImages.isImageOf(version, image))
                  .forEach(image -> images.put(version.toString(), image)));
    }
    return images;
  }

  private Stream<ObservedPodTemplate> templates() {
    return state.statefulSets().values().stream().flatMap(set -> set.template().stream());
  }

  private static Stream<String> image(ObservedPodTemplate template) {
    return Stream.ofNullable(template.pod().getSpec())
        .flatMap(spec -> spec.getContainers().stream())
        .filter(container -> ResourceKeys.SERVER_CONTAINER.equals(container.getName()))
        .map(Container::getImage)
        .flatMap(Stream::ofNullable);
  }
}

package dev.quorate.cli.adopt.source;

import java.util.Optional;

/**
 * Recognizes whether a source's pods are laid out as their {@link SourceInstaller} lays them out.
 * The blockers of an adoption look only for known dangers, so their absence says little about any
 * other source.
 */
public final class SourceLayout {
  private SourceLayout() {}

  /** Returns what is unfamiliar; empty for a known layout, and for servers outside Kubernetes. */
  public static Optional<String> findDeviation(SourceEnsemble source) {
    return source
        .objects()
        .flatMap(objects -> checkStart(source.installer(), objects.template()))
        .or(() -> checkDataDirectory(source));
  }

  /** The charts and operators bring their own start scripts, and the official image has one. */
  private static Optional<String> checkStart(
      SourceInstaller installer, StatefulSetSettings template) {
    if (installer == SourceInstaller.UNKNOWN_IMAGE) {
      var server = StatefulSetSettings.serverContainer(template.statefulSet());
      return Optional.of("the image %s is unknown".formatted(server.getImage()));
    }
    if (installer != SourceInstaller.OFFICIAL_IMAGE) {
      return Optional.empty();
    }
    var script = StartScript.of(template);
    return Optional.of("a custom start script configures the servers")
        .filter(_ -> !script.runsEntrypoint() || script.replaces("ZOO_CFG_EXTRA"));
  }

  private static Optional<String> checkDataDirectory(SourceEnsemble source) {
    String actual = source.settings().dataDir();
    return Optional.ofNullable(source.installer().defaultSettings().get("dataDir"))
        .filter(usual -> !usual.equals(actual))
        .map(usual -> "dataDir is %s instead of %s".formatted(actual, usual));
  }
}

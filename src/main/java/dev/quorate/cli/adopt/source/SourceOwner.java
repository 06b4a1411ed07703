package dev.quorate.cli.adopt.source;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tools that apply the manifests of a source, and would undo a migration.
 *
 * @param helmRelease the name of the Helm release
 * @param chart the chart of that release, which is the parent if ZooKeeper is a subchart
 * @param gitOpsTool Argo CD or Flux
 */
public record SourceOwner(
    Optional<String> helmRelease, Optional<String> chart, Optional<String> gitOpsTool) {

  /**
   * Reads the owners from the metadata of an object and from the newest revision of its release.
   */
  public static SourceOwner of(HasMetadata object, List<HelmRelease> revisions) {
    var metadata = object.getMetadata();
    var chartLabel =
        Stream.of("helm.sh/chart", "chart")
            .flatMap(key -> Stream.ofNullable(metadata.getLabels().get(key)))
            .map(label -> label.replaceFirst("-v?\\d.*", ""));
    return new SourceOwner(
        Optional.ofNullable(metadata.getAnnotations().get(HelmRelease.NAME_ANNOTATION)),
        Stream.concat(revisions.reversed().stream().map(HelmRelease::chart), chartLabel)
            .findFirst(),
        findGitOpsTool(metadata));
  }

  private static Optional<String> findGitOpsTool(ObjectMeta metadata) {
    List<String> marks = new ArrayList<>(metadata.getLabels().keySet());
    marks.addAll(metadata.getAnnotations().keySet());
    metadata.getManagedFields().forEach(entry -> marks.add(String.valueOf(entry.getManager())));
    if (marks.stream()
        .anyMatch(mark ->
            mark.matches(
                "argocd\\.argoproj\\.io/(instance|tracking-id)|argocd-(application-)?controller"))) {
      return Optional.of("Argo CD");
    }
    return Optional.of("Flux")
        .filter(_ -> marks.stream().anyMatch(mark -> mark.endsWith(".toolkit.fluxcd.io/name")));
  }

  /** Returns the chart if it installs an application together with ZooKeeper. */
  public Optional<String> parentChart() {
    return chart.filter(name -> !name.equals("zookeeper"));
  }

  /** Returns what the user must know about each owner. */
  public List<String> describe() {
    List<String> notes = new ArrayList<>();
    helmRelease.ifPresent(release ->
        notes.add(
            "The source belongs to the Helm release %s%s. Do not upgrade or uninstall the release until you have finished or rolled back."
                .formatted(
                    release,
                    parentChart().map(", as a part of the chart %s"::formatted).orElse(""))));
    gitOpsTool.ifPresent(tool ->
        notes.add(
            "%s applies the source's manifests, and would undo the migration. Suspend it until you have finished or rolled back."
                .formatted(tool)));
    return notes;
  }
}

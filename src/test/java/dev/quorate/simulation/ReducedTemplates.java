package dev.quorate.simulation;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.simulation.SimState.SimStatefulSet;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Builds the pod templates that the operator observes, reduced to what the planner reads. */
final class ReducedTemplates {
  private static final Map<List<Object>, ObservedPodTemplate> CACHE = new ConcurrentHashMap<>();

  private ReducedTemplates() {}

  static ObservedPodTemplate of(SimStatefulSet set, String revision) {
    return CACHE.computeIfAbsent(
        List.of(revision, set.template(), set.bootstrap(), set.restores()),
        _ -> build(set, revision));
  }

  private static ObservedPodTemplate build(SimStatefulSet set, String revision) {
    var spec =
        new PodSpecBuilder()
            .addNewContainer()
            .withName(ResourceKeys.SERVER_CONTAINER)
            .endContainer();
    if (set.bootstrap()) {
      spec.addToInitContainers(
          new ContainerBuilder().withName(ResourceKeys.VOLUMES_CONTAINER).build());
    }
    if (set.restores()) {
      spec.addToInitContainers(
          new ContainerBuilder().withName(ResourceKeys.RESTORE_CONTAINER).build());
    }
    var pod =
        new PodTemplateSpecBuilder()
            .withNewMetadata()
            .addToAnnotations(Labels.REVISION, revision)
            .addToAnnotations(Labels.TLS, SimTemplate.tls(set.template()).text())
            .addToAnnotations(Labels.CLIENT_TLS, SimTemplate.clientTls(set.template()).text())
            .addToAnnotations(SimTemplate.auth(set.template()).toAnnotations())
            .endMetadata()
            .withSpec(spec.build())
            .build();
    return new ObservedPodTemplate(pod, Map.of("zoo.cfg", ""));
  }
}

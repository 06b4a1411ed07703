package dev.quorate.ensemble.monitor;

import io.prometheus.metrics.model.snapshots.Labels;

/** The labels that identify an ensemble in the operator's metrics. */
public enum EnsembleLabels {
  /** Repeats the name in {@code cluster}, which existing queries and alert routes use. */
  WITH_CLUSTER,
  /** Leaves {@code cluster} free to name the Kubernetes cluster. */
  WITHOUT_CLUSTER;

  Labels of(String namespace, String name) {
    var labels = Labels.of("namespace", namespace, "ensemble", name);
    return this == WITH_CLUSTER ? labels.add("cluster", name) : labels;
  }
}

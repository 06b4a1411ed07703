package dev.quorate.model;

import dev.quorate.model.kubernetes.ResourceNames;
import java.util.List;
import java.util.Map;

/**
 * Describes the custom resource of the Pravega ZooKeeper operator, from which an ensemble can be
 * taken over ({@code spec.adopt}). Adobe's operator uses the same kind.
 */
public final class PravegaOperator {
  public static final String GROUP = "zookeeper.pravega.io";
  public static final String VERSION = "v1beta1";
  public static final String RESOURCES = "zookeeperclusters." + GROUP;

  /** That operator deletes the PVCs before it removes this finalizer from a resource. */
  public static final String FINALIZER = "cleanUpZookeeperPVC";

  /** That operator gives each of its pods this label. */
  public static final Map.Entry<String, String> POD_LABEL = Map.entry("kind", "ZookeeperMember");

  private PravegaOperator() {}

  /**
   * Returns the commands that delete the resource but keep everything that it owns. The finalizer
   * is removed first: nothing removes it if that operator is already uninstalled, and removing it
   * later would also remove the finalizer that keeps the pods from being deleted. The reclaim
   * policy protects the PVCs even if that operator has not yet seen them lose its label.
   */
  public static List<String> releaseCommands(ResourceNames resourceNames) {
    return List.of(
        ShellLine.format(
            "kubectl -n %s patch %s %s --type=merge -p {\"metadata\":{\"finalizers\":null},\"spec\":{\"persistence\":{\"reclaimPolicy\":\"Retain\"}}}",
            resourceNames.namespace(), RESOURCES, resourceNames.cluster()),
        ShellLine.format(
            "kubectl -n %s delete %s %s --cascade=orphan",
            resourceNames.namespace(), RESOURCES, resourceNames.cluster()));
  }
}

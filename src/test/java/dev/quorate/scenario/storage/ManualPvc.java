package dev.quorate.scenario.storage;

import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A PVC that a user creates for a volume with existing data. It has none of the operator's labels
 * or records, and stays unbound until {@link #bind} is called.
 */
record ManualPvc(KubernetesClient client, String storageClass) {

  /**
   * Creates the PVC.
   *
   * @param savedVolume the folder with the volume's files, next to the folders of the other volumes
   */
  static ManualPvc create(KubernetesClient client, String name, Path savedVolume)
      throws IOException {
    String storageClass = "by-hand-" + name;
    var pvc =
        client
            .resource(
                Yaml.parse(
                    PersistentVolumeClaim.class,
                    """
                    metadata: {namespace: default, name: '%s'}
                    spec:
                      accessModes: [ReadWriteOnce]
                      storageClassName: '%s'
                      resources: {requests: {storage: 1Gi}}
                    """,
                    name,
                    storageClass))
            .create();
    Files.move(savedVolume, savedVolume.resolveSibling("pvc-" + pvc.getMetadata().getUid()));
    return new ManualPvc(client, storageClass);
  }

  void bind() {
    client
        .resource(
            Yaml.parse(
                StorageClass.class,
                "{metadata: {name: '%s'}, provisioner: quorate.dev/directory}",
                storageClass))
        .create();
  }
}

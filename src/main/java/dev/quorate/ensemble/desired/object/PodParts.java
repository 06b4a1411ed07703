package dev.quorate.ensemble.desired.object;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;

/** Builds the variables, Secret volumes and mounts of pods. */
public final class PodParts {
  private PodParts() {}

  public static EnvVar envVar(String name, String value) {
    return new EnvVar(name, value, null);
  }

  /**
   * Server-side apply owns a field reference as a whole, so a default API version that the API
   * server adds would look like drift.
   */
  public static ObjectFieldSelector fieldRef(String path) {
    return new ObjectFieldSelector("v1", path);
  }

  public static VolumeMount mount(String volume, String path) {
    return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
  }

  public static VolumeMount readOnlyMount(String volume, String path) {
    return mount(volume, path).edit().withReadOnly(true).build();
  }

  /** Returns a volume with one file for each key. An empty list selects all keys. */
  public static Volume secretVolume(String name, String secret, List<String> keys) {
    var items =
        keys.stream()
            .map(key -> new KeyToPathBuilder().withKey(key).withPath(key).build())
            .toList();
    var source = new SecretVolumeSourceBuilder().withSecretName(secret).withItems(items).build();
    return new VolumeBuilder().withName(name).withSecret(source).build();
  }

  /** Like {@link #secretVolume}, but the pod also starts without the Secret or one of the keys. */
  public static Volume optionalSecretVolume(String name, String secret, List<String> keys) {
    var volume = secretVolume(name, secret, keys);
    volume.getSecret().setOptional(true);
    return volume;
  }
}

package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

/** The volumes of a member's pod and their mount paths in the ZooKeeper container. */
public enum MemberMount {
  DATA("data", "/data"),
  DATALOG("datalog", "/datalog"),
  CONFIG("config", "/quorate/config"),
  MEMBERSHIP("membership", "/quorate/membership"),
  SUPERUSER("superuser", "/quorate/superuser"),
  TMP("tmp", "/tmp"),
  LOGS("logs", "/logs");

  private final String volume;
  private final String path;

  MemberMount(String volume, String path) {
    this.volume = volume;
    this.path = path;
  }

  /** Returns the volume name, which is also the name of its PVC template if it has one. */
  public String volume() {
    return volume;
  }

  public String path() {
    return path;
  }

  public VolumeMount toVolumeMount() {
    return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
  }
}

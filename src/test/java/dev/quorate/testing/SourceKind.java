package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The kinds of source ensemble that migration tests imitate, as their real manifests and scripts
 * would create them. See {@code src/test/resources/sources}.
 */
public enum SourceKind {
  PRAVEGA("pravega", "3.8.5", "app: @NAME@"),
  CLOUD_PIRATES("cloudpirates", "3.9.5", SourceKind.CHART_LABELS),
  OFFICIAL_IMAGE("official-image", "3.9.5", "app: pinot, release: @NAME@, component: zookeeper"),
  BITNAMI("bitnami", "3.8.5", SourceKind.BITNAMI_LABELS),
  /** Bitnami's default of one server, here with a Service on port 2182. */
  STANDALONE("bitnami", "3.9.5", SourceKind.BITNAMI_LABELS),
  PULSAR("pulsar", "3.9.5", "app: pulsar, release: @NAME@, component: zookeeper"),
  WEIGHTED("weighted", "3.8.5", "app: @NAME@"),
  MACHINES("machines", "3.8.5", "machine: @NAME@");

  private static final String CHART_LABELS =
      "app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@";
  private static final String BITNAMI_LABELS =
      CHART_LABELS + ", app.kubernetes.io/component: zookeeper";

  private final String file;
  private final String release;
  private final String labels;

  SourceKind(String file, String release, String labels) {
    this.file = file;
    this.release = release;
    this.labels = labels;
  }

  /** Returns the name and the port of the Service that the source's clients use. */
  public String service(String name) {
    return (this == PRAVEGA ? name + "-client" : name) + ":" + port();
  }

  private int port() {
    return this == STANDALONE ? 2182 : 2181;
  }

  /** Renders the StatefulSet and the objects around it. Pravega's owner references stay open. */
  public String manifests(String namespace, String name) {
    String servers = manifest(file, namespace, name);
    return this == PRAVEGA ? servers : manifest("services", namespace, name) + "---\n" + servers;
  }

  /** Renders the given manifest file for an ensemble of this kind. */
  public String manifest(String fileName, String namespace, String name) {
    try {
      return Files.readString(Path.of("src/test/resources/sources", fileName + ".yaml"))
          .replace("@LABELS@", labels)
          .replace("@DOMAIN@", "@NAME@-headless.@NAMESPACE@.svc.cluster.local")
          .replace("@NAMESPACE@", namespace)
          .replace("@NAME@", name)
          .replace("@RELEASE@", release)
          .replace("@REPLICAS@", this == STANDALONE ? "1" : "3")
          .replace("@PORT@", Integer.toString(port()))
          .replace("@JVM@", "-Xmx128m -XX:TieredStopAtLevel=1");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

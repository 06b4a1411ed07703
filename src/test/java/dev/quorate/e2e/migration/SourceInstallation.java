package dev.quorate.e2e.migration;

import dev.quorate.testing.SourceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * How a source ensemble is installed.
 *
 * @param label names the namespace and the measurements
 * @param name the name of the StatefulSet
 * @param service the name and the port of the Service that clients use
 * @param installer writes any files, and returns a command that installs or upgrades the source.
 *     More Helm options can be appended to it
 */
record SourceInstallation(String label, String name, String service, Installer installer) {

  /** Provides the command that installs a source into a namespace. */
  interface Installer {
    String command(Path folder, String namespace) throws IOException;
  }

  /** Returns an imitation. Helm installs the imitations of charts. */
  static SourceInstallation of(SourceKind kind, String name) {
    String label = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new SourceInstallation(
        label,
        name,
        kind.service(name),
        (folder, namespace) ->
            kind == SourceKind.PRAVEGA
                ? pravega(folder, namespace, name)
                : chart(folder, namespace, kind.manifests(namespace, name)));
  }

  /** Returns the objects of one manifest file, after an edit. They are applied with kubectl. */
  static SourceInstallation handWritten(String file, String name, UnaryOperator<String> edit) {
    var kind = SourceKind.OFFICIAL_IMAGE;
    return new SourceInstallation(
        file,
        name,
        kind.service(name),
        (folder, namespace) -> {
          Files.writeString(
              folder.resolve("source.yaml"), edit.apply(kind.manifest(file, namespace, name)));
          return "kubectl apply -n %s -f source.yaml".formatted(namespace);
        });
  }

  /** Returns servers with one volume and the dataLogDir /data/log, which {@code conf} shows. */
  static SourceInstallation withLogDirectoryOnDataVolume(String name, boolean allowsConf) {
    var kind = SourceKind.OFFICIAL_IMAGE;
    return new SourceInstallation(
        allowsConf ? "log-directory" : "log-directory-admin",
        name,
        kind.service(name),
        (folder, namespace) ->
            chart(
                folder,
                namespace,
                kind.manifests(namespace, name)
                    .replace(", {name: datalog, mountPath: /datalog}", "")
                    .replaceFirst(".*name: datalog.*\n", "")
                    .replace(
                        "env:", "env:\n            - {name: ZOO_DATA_LOG_DIR, value: /data/log}")
                    .replace(
                        "ADMINSERVER_ENABLED, value: \"false",
                        "ADMINSERVER_ENABLED, value: \"" + !allowsConf)
                    .replace("srvr,", allowsConf ? "conf,srvr," : "srvr,")));
  }

  static String chart(Path folder, String namespace, String manifests) throws IOException {
    var chart = folder.resolve("chart");
    Files.writeString(
        Files.createDirectories(chart.resolve("templates")).resolve("all.yaml"), manifests);
    Files.writeString(
        chart.resolve("Chart.yaml"), "{apiVersion: v2, name: zookeeper, version: 1.0.0}");
    return "\"${QUORATE_HELM:-helm}\" upgrade --install source %s -n %s"
        .formatted(chart, namespace);
  }

  private static String pravega(Path folder, String namespace, String name) throws IOException {
    var kind = SourceKind.PRAVEGA;
    Files.writeString(
        folder.resolve("crd.yaml"), kind.manifest("pravega-definition", namespace, name));
    Files.writeString(
        folder.resolve("resource.yaml"), kind.manifest("pravega-resource", namespace, name));
    Files.writeString(
        folder.resolve("objects.yaml"),
        kind.manifests(namespace, name)
            .replace(
                "@OWNER@",
                "ownerReferences: [{apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, name: %s, uid: \"@UID@\", controller: true}]"
                    .formatted(name)));
    return """
    kubectl apply -f crd.yaml
        until kubectl wait --for=condition=Established -f crd.yaml; do sleep 1; done
    uid=$(kubectl -n %1$s apply -f resource.yaml -o jsonpath={.metadata.uid})
    sed "s/@UID@/$uid/" objects.yaml | kubectl -n %1$s apply -f -\
    """
        .formatted(namespace);
  }
}

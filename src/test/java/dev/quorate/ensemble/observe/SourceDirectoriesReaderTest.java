package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.SourceDirectories;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceDirectoriesReaderTest {
  private static final String OFFICIAL_IMAGE = "image: \"zookeeper:3.9\"";

  private static Pod pod(String mounts, String fields) {
    return new KubernetesSerialization()
        .unmarshal(
            """
            metadata: {name: zk-0}
            spec:
              containers: [{name: zookeeper, volumeMounts: [%s], %s}]
            """
                .formatted(mounts, fields),
            Pod.class);
  }

  private static String describe(Optional<SourceDirectories.Directory> directory) {
    return directory
        .map(known ->
            known.location().map(place -> place.volume() + ":" + place.path()).orElse("no volume"))
        .orElse("unknown");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {name: data, mountPath: /data}                                       |                  | data:        | no volume
          {name: data, mountPath: /data}, {name: datalog, mountPath: /datalog} |                  | data:        | datalog:
          {name: data, mountPath: /data, subPath: zk}                          | /data            | data:zk      | data:zk
          {name: data, mountPath: /data}                                       | /data/log/       | data:        | data:log
          {name: data, mountPath: /data}                                       | $(HOME)/log      | data:        | unknown
          {name: data, mountPath: /bitnami/zookeeper}                          |                  | data:data    | data:data
          {name: data, mountPath: /bitnami/zookeeper}                          | /opt/bitnami/log | data:data    | no volume
          """)
  void directoriesFollowFromTheImageAndItsVariables(
      String mounts, String logVariable, String data, String log) {
    String variables =
        logVariable == null ? "" : "{name: ZOO_DATA_LOG_DIR, value: \"%s\"}".formatted(logVariable);

    var directories =
        SourceDirectoriesReader.read(pod(mounts, OFFICIAL_IMAGE + ", env: [" + variables + "]"))
            .orElseThrow();

    assertThat(describe(directories.data())).isEqualTo(data);
    assertThat(describe(directories.log())).isEqualTo(log);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "image: example.com/custom-zookeeper",
        OFFICIAL_IMAGE + ", command: [/start.sh]",
        OFFICIAL_IMAGE + ", args: [zkServer.sh, start-foreground, /data/zoo.cfg]",
        OFFICIAL_IMAGE + ", command: [bash, -c, ZOO_DATA_LOG_DIR=/data /docker-entrypoint.sh]",
        OFFICIAL_IMAGE + ", envFrom: [{configMapRef: {name: settings}}]",
        OFFICIAL_IMAGE + ", env: [{name: ZOO_CFG_EXTRA, value: dataLogDir=/data}]",
        OFFICIAL_IMAGE
            + ", env: [{name: ZOO_DATA_LOG_DIR, valueFrom: {configMapKeyRef: {name: settings, key: log}}}]"
      })
  void directoriesAreUnknownIfThePodMayHaveOtherSettings(String fields) {
    var pod = pod("{name: data, mountPath: /data, subPath: zk}", fields);

    assertThat(SourceDirectoriesReader.read(pod))
        .contains(new SourceDirectories("zk", Optional.empty(), Optional.empty()));
  }

  @Test
  void directoriesAreUnknownWithAMountedConfiguration() {
    var pod =
        pod("{name: data, mountPath: /data}, {name: config, mountPath: /conf}", OFFICIAL_IMAGE);

    assertThat(SourceDirectoriesReader.read(pod).orElseThrow().log()).isEmpty();
  }

  @Test
  void podsOfTheOperatorAreIgnored() {
    var pod = pod("{name: data, mountPath: /data}", OFFICIAL_IMAGE);
    pod.getMetadata().getAnnotations().put(Labels.REVISION, "1");

    assertThat(SourceDirectoriesReader.read(pod)).isEmpty();
  }
}

package dev.quorate.migration.carryover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.kubernetes.ResourceNames;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each field of pravega's resource is converted, named, or rejected with a remedy. */
class PravegaCarryOverTest {
  private final List<String> notes = new ArrayList<>();
  private final PravegaCarryOver.Target target =
      new PravegaCarryOver.Target(
          new ResourceNames("ns", "zk", "cluster.local"), false, true, "existing"::equals);

  private String convert(String spec) throws IOException {
    return new ObjectMapper()
        .writeValueAsString(
            PravegaCarryOver.of(
                new YAMLMapper().readTree(spec),
                target,
                ValidationTables.fromClasspath().configKeys(),
                notes));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {replicas: 0} | "replicas":3
          {} | "size":"20Gi"
          {} | "whenDeleted":"Retain"
          {} | "app":"zk"
          {} | "4lw.commands.whitelist":"cons, envi, stat"
          {labels: {team: a}} | "clientService":{"labels":{"app":"zk","headless":"false","team":"a"}}
          {pod: {serviceAccountName: existing}} | "serviceAccountName":"existing"
          {storageType: Ephemeral} | "type":"Ephemeral"
          {config: {autoPurgeSnapRetainCount: 9}} | "autopurge.snapRetainCount":"9"
          {config: {additionalConfig: {enforceQuota: true}}} | "enforceQuota":"true"
          {pod: {env: [{name: TZ, value: UTC}]}} | "name":"TZ"
          {containers: [{name: agent, image: a}]} | "name":"agent"
          """)
  void fieldIsConverted(String spec, String json) throws IOException {
    assertThat(convert(spec)).contains(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {image: {repository: example/zookeeper}} | spec.image
          {probes: {livenessProbe: {periodSeconds: 60}}} | spec.probes
          {config: {syncLimit: 3}} | syncLimit=3
          {future: 1} | spec.future
          {persistence: {spec: {volumeName: a}}} | spec.persistence.spec.volumeName
          {adminServerService: {external: true}} | spec.adminServerService
          {config: {additionalConfig: {skipACL: "yes"}}} | skipACL
          {pod: {env: [{name: SEED_NODE, value: a}]}} | SEED_NODE
          {ports: [{name: metrics, containerPort: 9141}]} | metrics 9141
          """)
  void fieldWithoutCounterpartIsNamed(String spec, String note) throws IOException {
    convert(spec);

    assertThat(String.join("\n", notes)).contains(note);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {replicas: 4} | use 5
          {replicas: 11} | use 9
          {replicas: many} | spec.replicas: has the wrong type
          {ports: [{name: client, containerPort: 2182}]} | set it to 2181
          {kubernetesClusterDomain: example.org} | operator.clusterDomain
          """)
  void fieldThatClientsDependOnIsRejected(String spec, String message) {
    assertThatThrownBy(() -> convert(spec))
        .isInstanceOf(InvalidFieldException.class)
        .hasMessageContaining(message);
  }

  @Test
  void defaultsOfPravegaAreNotNamed() throws IOException {
    var resource = new YAMLMapper().readTree(new File("src/test/resources/pravega/solr.yaml"));
    ((ObjectNode) resource.at("/spec/pod")).remove("env");

    convert(resource.get("spec").toString());

    assertThat(notes).isEmpty();
  }

  @Test
  void membersUseTheirOwnServiceAccountIfTheNamedOneIsMissing() throws IOException {
    assertThat(convert("{pod: {serviceAccountName: zookeeper}}"))
        .doesNotContain("serviceAccountName");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {pod: {env: [{name: SERVER_JVMFLAGS, value: -Djava.security.auth.login.config=/jaas}]}} | auth.login.config
          {config: {additionalConfig: {secureClientPort: "2281"}}} | secureClientPort
          {config: {additionalConfig: {sslQuorum: "true"}}} | sslQuorum
          {config: {additionalConfig: {authProvider.1: com.example.Provider}}} | authProvider.1
          {pod: {env: [{name: JVMFLAGS, valueFrom: {secretKeyRef: {name: a, key: a}}}]}} | JVMFLAGS
          {pod: {env: [{name: JVMFLAGS, value: "-Xmx1g $(SECURITY)"}]}} | JVMFLAGS
          """)
  void settingThatClientsDependOnBlocksATakeover(String spec, String setting) throws IOException {
    assertThat(PravegaCarryOver.findTakeoverBlockers(new YAMLMapper().readTree(spec), target))
        .singleElement()
        .asString()
        .contains(setting);
  }
}

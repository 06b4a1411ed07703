package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.job.JobImage;
import dev.quorate.operator.config.OperatorConfig;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Replaceable;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Backups use the operator's own image, regardless of the other containers in its pod. */
@EnableKubernetesMockClient(crud = true, https = false)
class BackupImageResolverTest {
  private KubernetesClient client;

  @Test
  void operatorImageIsFoundRegardlessOfInjectedContainers() {
    assertThat(image("{name: mesh, image: proxy}, {name: quorate, image: 'quorate:1'}"))
        .isEqualTo("quorate:1");
    assertThat(image("{name: quorate, image: 'quorate:1'}, {name: mesh, image: proxy}"))
        .isEqualTo("quorate:1");
  }

  @Test
  void onlyContainerIsUsedRegardlessOfItsName() {
    assertThat(image("{name: operator, image: 'quorate:1'}")).isEqualTo("quorate:1");
  }

  @Test
  void imageIsUnknownIfNoneOfSeveralContainersIsTheOperator() {
    assertThat(image("{name: mesh, image: proxy}, {name: operator, image: 'quorate:1'}")).isEmpty();
  }

  /** The pull Secrets that OpenShift generates for one service account are of no use to another. */
  @Test
  void pullSecretsAreIncludedExceptOpenShiftsGeneratedOnes() {
    var secrets = "imagePullSecrets: [{name: registry}, {name: quorate-dockercfg-x7v2p}]";

    assertThat(resolve("containers: [{name: quorate, image: 'quorate:1'}], " + secrets))
        .isEqualTo(new JobImage("quorate:1", List.of("registry")));
  }

  private String image(String containers) {
    return resolve("containers: [%s]".formatted(containers)).name();
  }

  private JobImage resolve(String spec) {
    var pod = "metadata: {name: quorate-0, namespace: system}\nspec: {%s}".formatted(spec);
    client.resource(Serialization.unmarshal(pod, Pod.class)).createOr(Replaceable::update);
    var parsed = OperatorConfig.parse(Map.of("POD_NAME", "quorate-0"));
    var config = ((OperatorConfig.Parsed.Valid) parsed).config();
    return new BackupImageResolver(config, "system", client, Clock.systemUTC()).get();
  }
}

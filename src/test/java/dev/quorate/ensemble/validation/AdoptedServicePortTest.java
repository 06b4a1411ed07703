package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ClientServiceSpec;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An adopted Service keeps the port number that its clients use. */
class AdoptedServicePortTest {
  private static final ResourceNames NAMES =
      new ResourceNames(
          "ns",
          "zk",
          "cluster.local",
          new EnsembleOrigin(
              ServerIdMapping.DEFAULT,
              Optional.of(new Adoption(false, Optional.empty(), List.of("old"), false)),
              Optional.empty()));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {port: 2888}, {port: 2182, targetPort: client}           | 2182
          {port: 80, targetPort: 2181}                             | 80
          {port: 80, targetPort: 2181}, {port: 2181}               | 2181
          {port: 2281, targetPort: client-tls}, {port: 2181}       | 2181
          """)
  void portIsFoundByItsTarget(String ports, int expected) {
    var live = Yaml.parse(Service.class, "spec: {ports: [%s]}", ports);

    var settings =
        new ClientServiceMapper(
                Yaml.parse(ClientServiceSpec.class, "type: ClusterIP"),
                NAMES,
                _ -> Optional.of(live))
            .toClientService(3);

    assertThat(settings.adoptedPorts()).containsEntry("old", expected);
  }
}

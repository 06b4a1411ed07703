package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.AuthSettings;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ClusterObjectReaderTest extends ApiServerTestBase {
  /** Its record of a quorum would keep the new ensemble from ever bootstrapping. */
  @Test
  void newEnsembleDoesNotSeeADeletedPvcThatIsStillCached() {
    var names = Ensembles.of(3).inNamespace("default").build().names();
    var deleted = Yaml.parse(PersistentVolumeClaim.class, "{metadata: {name: data-zk-0}}");
    var request =
        new ObservationRequest(
            false, 0, 0, false, Optional.empty(), false, Set.of(), List.of(), AuthSettings.NONE);

    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var objects =
          new ClusterObjectReader(executor)
              .withMissingObjects(new LiveObjects("zk", List.of(deleted)), names, request, client);

      assertThat(objects.all(PersistentVolumeClaim.class)).isEmpty();
    }
  }
}

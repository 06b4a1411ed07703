package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a template can be read back as it was applied, so that it can be applied again. */
class AppliedTemplateTest extends ApiServerTestBase {
  private final Ensemble ensemble = Ensembles.of(3).inNamespace("default").tls(true).build();
  private final StatefulSet desired =
      Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath()).voters();

  @BeforeEach
  void apply() {
    client.resource(desired).fieldManager(Labels.MANAGER).serverSideApply();
  }

  private void patchContainer(String manager, String fields) {
    var context =
        new PatchContext.Builder()
            .withPatchType(PatchType.STRATEGIC_MERGE)
            .withFieldManager(manager)
            .build();
    client
        .resource(desired)
        .patch(
            context,
            "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"zookeeper\",%s}]}}}}"
                .formatted(fields));
  }

  private PodTemplateSpec readAsApplied() {
    var live = new InformerCacheTrimmer().trim(client.resource(desired).require());
    assertThat(live.getSpec().getTemplate()).isNotEqualTo(desired.getSpec().getTemplate());
    return StatefulSetReader.read(ensemble.names(), new LiveObjects("zk", List.of(live)))
        .get(Role.VOTER)
        .template()
        .orElseThrow()
        .asApplied();
  }

  @Test
  void additionsOfOtherControllersAreLeftOut() {
    patchContainer("injector", "\"env\":[{\"name\":\"AGENT\",\"value\":\"on\"}]");

    assertThat(readAsApplied()).isEqualTo(desired.getSpec().getTemplate());
  }

  /** Without the edited field, the container would have no image. */
  @Test
  void fieldThatAPersonHasOverwrittenIsKept() {
    patchContainer("kubectl-set", "\"image\":\"edited\"");

    assertThat(readAsApplied().getSpec().getContainers().getFirst().getImage()).isEqualTo("edited");
  }
}

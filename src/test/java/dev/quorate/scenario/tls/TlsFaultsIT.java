package dev.quorate.scenario.tls;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.MemberModes;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One member crashes and one is replaced while the members switch to TLS. */
@Tag("roll")
class TlsFaultsIT extends EnsembleTestBase {

  /** Both members find a majority that they can talk to, whichever TLS stage they start with. */
  @Test
  void crashedAndReplacedMembersRejoinDuringTlsSwitch() throws Exception {
    startEnsembleUnderLoad("tls-faults", threeVoters("memberTls: false"));
    user.apply(threeVoters("tls: {clients: Accepted}"));

    awaitStage("Accepting");
    crashFollower();
    awaitStage("Dialling");
    replaceFollower();

    user.awaitCondition(ZK, "Encrypted", "True AsExpected");
    user.awaitReady(ZK);
  }

  private List<Pod> pods() {
    return kubernetes.pods().withLabel(Labels.CLUSTER, ZK).list().getItems();
  }

  private void awaitStage(String stage) {
    cluster.await(
        "a member at " + stage,
        () ->
            pods().stream()
                .map(pod -> pod.getMetadata().getAnnotations().get(Labels.TLS))
                .anyMatch(found -> Objects.equals(found, stage)));
  }

  /** The container restarts in the same pod. */
  private void crashFollower() {
    var victim = liveMembers.followers().getFirst();
    liveMembers.kill(List.of(victim));
    cluster.await("it is away", () -> liveMembers.mode(victim).equals(MemberModes.NONE));
    cluster.await("it is back", () -> !liveMembers.mode(victim).equals(MemberModes.NONE));
  }

  /** The member leaves the dynamic configuration and joins again. */
  private void replaceFollower() {
    var victim = liveMembers.followers().getFirst();
    var pvcs = kubernetes.persistentVolumeClaims();
    var before = pvcs.withName("data-" + victim).get().getMetadata().getUid();
    user.annotatePod(victim, Labels.REPLACE, "true");
    cluster.await(
        "another volume",
        () -> {
          var pvc = pvcs.withName("data-" + victim).get();
          return pvc != null && !pvc.getMetadata().getUid().equals(before);
        });
  }
}

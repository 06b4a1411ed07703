package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsSecrets;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Rotates the CAs with the real planner and real certificates, while the operator crashes after
 * every write. The members load their Secret as late as possible, and one at a time.
 */
class CaRotationCrashTest extends ApiServerTestBase {
  private static final Ensemble ENSEMBLE = Ensembles.of(3).inNamespace("default").tls(true).build();
  private static final int MAX_STEPS = 60;

  /** The content of the members' Secret that each member has loaded. */
  private final List<Map<String, String>> loaded = new ArrayList<>();

  private Instant now = ObservedStates.NOW;
  private int interruptedActions;

  @Test
  void membersAndClientsAlwaysTrustEachOtherAndTheRotationFinishes() throws Exception {
    writer().createCertificates(now);
    loaded.addAll(Collections.nCopies(3, secret("zk-tls")));
    String oldCa = cas().toFacts().signingCa();

    for (int step = 0; step < MAX_STEPS && trustedByMembers().contains(oldCa); step++) {
      if (!reconcileUntilTheSecondWrite() && !loadSecretOnOneMember()) {
        now = facts().nextCaRotationStepTime(ENSEMBLE).orElseThrow();
      }
      assertMutualTrust();
    }

    assertThat(trustedByMembers()).containsOnly(cas().toFacts().signingCa()).doesNotContain(oldCa);
    assertThat(trustedBy(secret("zk-client-tls"), ResourceKeys.MEMBERS_CA)).doesNotContain(oldCa);
    assertThat(interruptedActions)
        .as("two crashes in each step with a grace period, one in the last")
        .isEqualTo(5);
  }

  /** Returns whether the plan had something to write. */
  private boolean reconcileUntilTheSecondWrite() throws GeneralSecurityException {
    var members =
        TlsSecrets.addTo(ObservedStates.healthy(3).tls(TlsStage.REQUIRED), ENSEMBLE)
            .rejectingPlaintext(true)
            .certificates(facts())
            .at(now);
    var actions = new PlannerFixture().plan(ENSEMBLE, members).actions();
    var writes = new AtomicInteger();
    var crash = new FaultInjector.Fault.Reject(403, "Forbidden", "the operator has crashed");
    try (var _ =
        server
            .faultInjector()
            .inject(r -> !r.verb().equals("get") && writes.getAndIncrement() > 0, crash)) {
      for (var action : actions) {
        if (action instanceof Action.CreateCertificates) {
          writer().createCertificates(now);
        } else if (action instanceof Action.AdvanceCaRotation) {
          writer().advanceCaRotation(now);
        }
      }
    } catch (KubernetesClientException _) {
      interruptedActions++;
    }
    return writes.get() > 0;
  }

  private boolean loadSecretOnOneMember() throws GeneralSecurityException {
    var outdated = facts().outdatedMembers();
    if (!outdated.isEmpty()) {
      loaded.set(outdated.first().ordinal(), secret("zk-tls"));
    }
    return !outdated.isEmpty();
  }

  private void assertMutualTrust() {
    var application = secret("zk-client-tls");
    var current = secret("zk-tls");
    for (var member : loaded) {
      String issuer = issuer(member, ResourceKeys.MEMBER_PEM);
      assertThat(loaded)
          .allSatisfy(
              peer -> assertThat(trustedBy(peer, ResourceKeys.MEMBERS_CA)).contains(issuer));
      assertThat(trustedBy(application, ResourceKeys.MEMBERS_CA)).contains(issuer);
      assertThat(trustedBy(current, ResourceKeys.MEMBERS_CA)).contains(issuer);
      assertThat(trustedBy(member, ResourceKeys.CLIENTS_CA))
          .contains(
              issuer(application, ResourceKeys.CLIENT_PEM),
              issuer(current, ResourceKeys.OPERATOR_PEM));
    }
  }

  private TlsFacts facts() throws GeneralSecurityException {
    var current = secret("zk-tls");
    var outdated = new TreeSet<MemberId>(ENSEMBLE.voterIds());
    outdated.removeIf(id -> loaded.get(id.ordinal()).equals(current));
    return new TlsFacts(
        Optional.of(CertificateReader.read(current.get(ResourceKeys.MEMBER_PEM))),
        Optional.empty(),
        CertificateReader.subjects(current.get(ResourceKeys.MEMBERS_CA)),
        Optional.of(cas().toFacts()),
        new ExternalCertificate.NotRequested(),
        TlsFacts.NONE.clientSecret(),
        now,
        outdated,
        new TreeMap<>());
  }

  private List<String> trustedByMembers() {
    return loaded.stream()
        .flatMap(member -> trustedBy(member, ResourceKeys.MEMBERS_CA).stream())
        .toList();
  }

  private static List<String> trustedBy(Map<String, String> secret, String key) {
    return List.copyOf(CertificateReader.subjects(secret.get(key)));
  }

  private static String issuer(Map<String, String> secret, String key) {
    return CertificateReader.read(secret.get(key)).issuer();
  }

  private EnsembleCas cas() throws GeneralSecurityException {
    return EnsembleCas.read(secret("zk-ca"));
  }

  private Map<String, String> secret(String name) {
    return SecretData.decodeAll(client.secrets().withName(name).get().getData());
  }

  private CertificateWriter writer() {
    return new CertificateWriter(
        ENSEMBLE, name -> Optional.ofNullable(client.secrets().withName(name).get()), client);
  }
}

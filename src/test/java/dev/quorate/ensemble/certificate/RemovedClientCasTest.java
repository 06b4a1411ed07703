package dev.quorate.ensemble.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which changes of {@code spec.tls.trustedCAs} count as the removal of a CA. */
class RemovedClientCasTest {
  private static final ResourceNames NAMES = Ensembles.three().names();

  private final Map<String, Map<String, String>> secrets = new HashMap<>();
  private ExternalCa company;

  @BeforeEach
  void trustTheCompany() throws Exception {
    company = new ExternalCa("EC");
    store("company", pem(company));
    assertThat(removedByListing("company")).isEmpty();
  }

  @Test
  void removalFromTheListIsReportedOnce() {
    assertThat(removedByListing()).singleElement().asString().contains("CN=", " of Secret company");
    assertThat(removedByListing()).isEmpty();
  }

  @Test
  void newKeyWithTheSameNameRemovesTheOldCa() throws Exception {
    var next = pem(new ExternalCa("EC"));
    store("company", pem(company) + next);
    assertThat(removedByListing("company")).isEmpty();
    store("company", next);
    assertThat(removedByListing("company")).hasSize(1);
  }

  @Test
  void caThatMembersStillTrustIsNotReported() throws Exception {
    store("company", company.certify(company, ObservedStates.NOW.plus(Duration.ofDays(900))));
    assertThat(removedByListing("company")).as("renewed").isEmpty();
    store("moved", pem(company));
    assertThat(removedByListing("moved")).as("moved").isEmpty();
    secrets.remove("moved");
    assertThat(removedByListing("moved")).as("members keep the last copy").isEmpty();
  }

  private static String pem(ExternalCa ca) throws Exception {
    return ca.issueSecret(new TreeSet<>(List.of("zk"))).get("ca.crt");
  }

  private void store(String secret, String cas) {
    secrets.put(secret, SecretData.encode(Map.of("ca.crt", cas)));
  }

  private List<String> removedByListing(String... listed) {
    var credentials =
        MemberCredentials.collect(
            NAMES,
            new AuthSettings(
                Optional.empty(),
                false,
                List.of(listed),
                Optional.empty(),
                OptionalInt.empty(),
                List.of()),
            name -> Optional.ofNullable(secrets.get(name)),
            new MemberCredentials.InUse(List.of(), false),
            "",
            Probed.unknown("no member has run yet"),
            ObservedStates.NOW);
    secrets.put(NAMES.credentialsSecret(), credentials.data());
    return credentials.removedClientCas();
  }
}

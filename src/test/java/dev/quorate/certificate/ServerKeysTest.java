package dev.quorate.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.CertificateSource;
import dev.quorate.model.Keys;
import dev.quorate.model.Tls;
import dev.quorate.testing.CompanyAuthority;
import dev.quorate.testing.CompanyAuthority.Form;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which certificate clients see, while a company renews, forgets and replaces its own. */
@Tag("slow")
class ServerKeysTest {
  private static final SortedSet<String> HOSTS = new TreeSet<>(List.of("*.ns.svc"));
  private static final Duration MONTH = Duration.ofDays(30);

  private final Instant began = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final SigningKeys signing = SigningKeys.create(began);
  private Map<String, String> members = new TreeMap<>();
  private Map<String, String> company = Map.of();
  private Instant now = began;
  private Optional<Instant> asked = Optional.empty();

  @BeforeEach
  void anEnsembleOfItsOwnCertificates() throws Exception {
    write();
    now = now.plus(Duration.ofDays(1));
  }

  /** As the operator does, with what is in the Secrets at this moment. */
  private void write() throws GeneralSecurityException {
    var source = new CertificateSource("company", Optional.empty());
    var wanted = new Tls(true, Collections.emptySortedSet(), Optional.of(source), false, asked);
    var texts = new TreeMap<>(signing.forMembers(HOSTS, now));
    var given = given();
    var keys =
        given.isPresent()
            ? ServerKeys.given(members, wanted, given.get(), began, now)
            : ServerKeys.kept(members, wanted, now).orElseThrow();
    texts.putAll(keys.texts(texts));
    members = texts;
  }

  private Optional<ServerCertificate> given() {
    try {
      return Optional.of(ServerCertificate.read(company, now));
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  private void issue(CompanyAuthority authority) throws Exception {
    company = authority.secret(HOSTS, Form.PKCS8, now, KeyPurposeId.id_kp_serverAuth);
  }

  private boolean isOwnShown() {
    return members.get(Keys.SERVER).equals(members.get(Keys.MEMBER));
  }

  private boolean isCompanyShown() {
    return members.get(Keys.SERVER).endsWith(company.get(Keys.TLS_CERTIFICATE));
  }

  /** Whom an application trusts that starts now. */
  private String told() {
    return members.get(Keys.MEMBERS_CA) + members.get(Keys.SERVERS_CA);
  }

  private boolean isTaken(String trusted) throws GeneralSecurityException {
    try {
      new CertificatePath(Pem.certificates(members.get(Keys.SERVER)))
          .check(Pem.certificates(trusted), now);
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  private void companyIsShown(CompanyAuthority authority) throws Exception {
    issue(authority);
    write();
    now = now.plus(MONTH);
    write();
    assertThat(isCompanyShown()).isTrue();
  }

  @Test
  void theOperatorsOwnIsShownWhenTheOtherOneEndsAndNoLonger() throws Exception {
    var authority = new CompanyAuthority("EC");
    companyIsShown(authority);
    var running = told();

    now = now.plus(Duration.ofDays(60)).minusSeconds(60);
    write();
    assertThat(isOwnShown()).isTrue();
    assertThat(isTaken(running)).isTrue();

    issue(authority);
    write();
    assertThat(isCompanyShown()).isTrue();
    assertThat(isTaken(running)).isTrue();
  }

  @Test
  void aSecretThatIsGoneChangesNothingUntilTheEnd() throws Exception {
    companyIsShown(new CompanyAuthority("EC"));
    var shown = members.get(Keys.SERVER);
    company = Map.of();
    write();
    assertThat(members).containsEntry(Keys.SERVER, shown);
  }

  @Test
  void applicationsAreToldOfAnAuthorityBeforeItsCertificateIsShown() throws Exception {
    var running = told();
    companyIsShown(new CompanyAuthority("EC"));
    assertThat(isTaken(running)).as("it had a month").isFalse();
    running = told();

    issue(new CompanyAuthority("EC"));
    write();
    assertThat(isTaken(running)).isTrue();
    assertThat(told()).contains(company.get(Keys.TLS_CA).strip());

    asked = Optional.of(now.plusSeconds(1));
    now = now.plusSeconds(2);
    write();
    assertThat(isCompanyShown()).as("a person wanted it").isTrue();
  }

  /** Whoever puts the next root into {@code ca.crt} in time has nothing to wait for. */
  @Test
  void anAuthorityThatIsKnownSignsAtOnce() throws Exception {
    var next = new CompanyAuthority("EC");
    issue(new CompanyAuthority("EC"));
    var both = new TreeMap<>(company);
    both.merge(Keys.TLS_CA, next.secret(HOSTS).get(Keys.TLS_CA), String::concat);
    company = both;
    write();
    now = now.plus(MONTH);
    issue(next);
    write();
    assertThat(isCompanyShown()).isTrue();
  }

  /** Its issuer may take some minutes, and nobody has applications to restart then. */
  @Test
  void aNewEnsembleDoesNotWait() throws Exception {
    now = began.plus(Duration.ofMinutes(20));
    issue(new CompanyAuthority("RSA"));
    write();
    assertThat(isCompanyShown()).isTrue();
  }

  /** All authorities here have one name. */
  @Test
  void openSslTakesTheFirstOfEachNameAndZooKeeperTheLast() throws Exception {
    companyIsShown(new CompanyAuthority("EC"));
    var present = company.get(Keys.TLS_CA);
    issue(new CompanyAuthority("EC"));
    write();
    var next = company.get(Keys.TLS_CA);
    var files = signing.forClient("client", Map.of(), members.get(Keys.SERVERS_CA), now);
    assertThat(files.get(Keys.TLS_CA)).endsWith(present + next);
    assertThat(files.get(Keys.MEMBERS_CA)).startsWith(next + present);
  }

  /**
   * Whoever has read the Secret within the last month is never refused, whatever the company does,
   * as long as it does not change its authority in the last minute.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void nobodyIsRefusedWithinAMonth(long seed) throws Exception {
    var random = new Random(Long.getLong("quorate.seed", seed));
    var authority = new CompanyAuthority("EC");
    var running = new ArrayList<Map.Entry<Instant, String>>();
    var renewed = now;
    issue(authority);
    for (int step = 0; step < 120; step++) {
      now = now.plus(Duration.ofDays(random.nextInt(1, 8)));
      var age = Duration.between(renewed, now).toDays();
      if (age > 90 || (age > 50 && age < 60 && random.nextBoolean())) {
        authority = random.nextInt(3) == 0 ? new CompanyAuthority("EC") : authority;
        issue(authority);
        renewed = now;
      }
      write();
      running.add(Map.entry(now, told()));
      var month = now.minus(MONTH);
      running.removeIf(one -> one.getKey().isBefore(month));
      for (var one : running) {
        assertThat(isTaken(one.getValue())).as("%s, started %s", now, one.getKey()).isTrue();
      }
    }
  }
}

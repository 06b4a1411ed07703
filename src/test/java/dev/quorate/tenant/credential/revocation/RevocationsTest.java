package dev.quorate.tenant.credential.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the format and the merging of the record of revocations. */
class RevocationsTest {
  private static final Revocations EMPTY = new Revocations("zoo", Map.of());

  private static Revocations revoke(Revocations all, String name, String login) {
    return all.with(name, all.of(name).next("_0123abcd", Instant.EPOCH, "1").plus(List.of(login)));
  }

  @Test
  void storedEntryIsRead() {
    var stored =
        new Revocations(
            "zoo",
            Map.of(
                "a.shop",
                """
                {"subjectSuffix":"_0123abcd","revokedAt":1,"request":"","logins":["4WwXKswie/U7aGsF"],"principals":[]}\
                """));

    assertThat(stored.isRevoked("x509:CN=a.shop")).isTrue();
    assertThat(stored.isRevoked("x509:CN=a.shop_0123abcd")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "{broken"})
  void damagedEntryIsRepairedFromTheCopy(String text) {
    var copy = revoke(EMPTY, "a.shop", "digest:a");

    assertThat(new Revocations("zoo", Map.of("a.shop", text)).merge(copy).texts())
        .isEqualTo(copy.texts());
  }

  @Test
  void userKeepsItsNewestHundredLogins() {
    var all = EMPTY;
    for (int i = 0; i <= 100; i++) {
      all = revoke(all, "a.shop", "digest:" + i).merge(all);
    }

    assertThat(all.isRevoked("digest:0")).isFalse();
    assertThat(all.isRevoked("digest:1")).isTrue();
  }

  @Test
  void olderCopyDoesNotRevokeAReadmittedPrincipalAgain() {
    var older = revoke(EMPTY, "a.zoo", "sasl:a");
    var newer = older.readmit("a.zoo", "sasl:a", Instant.EPOCH);

    assertThat(older.isRevoked("sasl:a")).isTrue();
    assertThat(older.merge(newer).isRevoked("sasl:a")).isFalse();
    assertThat(newer.merge(older).isRevoked("sasl:a")).isFalse();
  }
}

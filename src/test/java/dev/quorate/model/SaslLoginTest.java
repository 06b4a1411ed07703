package dev.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.SecretData;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the entries of the Secret with the SASL logins are read. */
class SaslLoginTest {
  private static SaslLogin read(String text) {
    var data = Map.of(SaslLogin.keyOf("orders.shop"), text, SaslLogin.REVISION_KEY, "7");
    var logins = SaslLogin.readAll(SecretData.encode(data));
    assertThat(logins).containsOnlyKeys("orders.shop");
    return logins.get("orders.shop");
  }

  /** Members accept the password of such an entry, so the operator must be able to remove it. */
  @ParameterizedTest
  @ValueSource(strings = {"", "revision soon\n", "rotation !\n", "password Yg never\n"})
  void damagedEntryKeepsItsOwnerAndPassword(String line) {
    var login = read("owner shop/orders\n" + line + "password YQ\n");

    assertThat(login.owner()).isEqualTo("shop/orders");
    assertThat(login.password()).contains("a");
  }

  @Test
  void entryOfAnEarlierReleaseIsReadAndWrittenUnchanged() {
    var text =
        "owner shop/orders\nrevision 7\nrotation MQ\npassword YQ\npassword Yg 2026-12-21T12:00:00Z\n";

    assertThat(read(text).previous()).containsEntry("b", Instant.parse("2026-12-21T12:00:00Z"));
    assertThat(read(text).toText()).isEqualTo(text);
  }
}

package dev.quorate.ensemble.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.ExternalCa;
import java.io.ByteArrayInputStream;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the trust store for Java clients with two CAs that have the same subject. */
class Pkcs12StoresTest {
  private static String newCaPem() throws Exception {
    return new ExternalCa("EC")
        .issueSecret(new TreeSet<>(List.of("zk.example.com")))
        .get(ResourceKeys.TLS_CA);
  }

  @Test
  void passwordlessTrustStoreLoadsWithAnyPasswordAndKeepsBothCas() throws Exception {
    var text = newCaPem() + newCaPem();
    assertThat(CertificateReader.hasDuplicateSubjects(text)).isTrue();
    var file = Pkcs12Stores.createPasswordlessTrustStore(text);
    for (var password : new char[][] {null, new char[0], "any".toCharArray()}) {
      var store = KeyStore.getInstance("PKCS12");
      store.load(new ByteArrayInputStream(file), password);
      var found = new ArrayList<String>();
      for (var alias : Collections.list(store.aliases())) {
        assertThat(store.isCertificateEntry(alias)).isTrue();
        found.add(Pem.encode((X509Certificate) store.getCertificate(alias)));
      }
      assertThat(found).hasSize(2).allMatch(text::contains);
    }
    assertThat(Pkcs12Stores.createPasswordlessTrustStore(text))
        .as("no other file for the same text")
        .isEqualTo(file);
  }
}

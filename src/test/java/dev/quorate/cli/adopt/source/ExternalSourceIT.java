package dev.quorate.cli.adopt.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kdc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that SASL is detected on real servers whose settings cannot be read. */
@Tag("sasl")
class ExternalSourceIT {
  @TempDir Path folder;

  @Test
  void serverWithoutSaslCanBeMigrated() throws Exception {
    assertThat(findProblems()).isEmpty();
  }

  @Test
  void digestMd5IsDetected() throws Exception {
    assertDetected("org.apache.zookeeper.server.auth.DigestLoginModule required user_app=secret");
  }

  @Test
  void kerberosIsDetected() throws Exception {
    try (var kdc = Kdc.create()) {
      var principal = "zookeeper/localhost@" + Kdc.REALM;
      assertDetected(
          """
          com.sun.security.auth.module.Krb5LoginModule required
          isInitiator=false storeKey=true useKeyTab=true keyTab="%s" principal="%s"
          """
              .formatted(kdc.addPrincipal(principal), principal));
    }
  }

  private void assertDetected(String loginModule) throws Exception {
    var jaas = Files.writeString(folder.resolve("jaas.conf"), "Server { " + loginModule + "; };");
    assertThat(
            findProblems(
                "-Djava.security.auth.login.config=" + jaas, "-Dzookeeper.fips-mode=false"))
        .singleElement()
        .asString()
        .contains("offers SASL");
  }

  private static List<String> findProblems(String... jvmOptions) throws Exception {
    try (var ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start(jvmOptions)) {
      var withoutKubernetes =
          new SourceEnsembleReader(
              new ApiConnection(null, "ns", "", null, null),
              new SourcePods(null, null, Eventually.REQUEST_TIMEOUT));
      var source = withoutKubernetes.read("old", List.of(ensemble.server(1).host()));
      assertThat(source.servingMembers()).hasSize(1);
      return source.credentials().problems();
    }
  }
}

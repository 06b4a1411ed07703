package dev.quorate.operator.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDomainDetectorTest {
  @TempDir private Path folder;

  @Test
  void domainIsReadFromTheSvcSearchEntry() throws IOException {
    assertThat(
            domain(
                "search quorate.svc.example.org svc.example.org example.org\nnameserver 10.0.0.1"))
        .contains("example.org");
    assertThat(domain("nameserver 10.0.0.1\nsearch\tns.svc.cluster.local  svc.cluster.local"))
        .contains("cluster.local");
  }

  @Test
  void domainIsUnknownOutsideOfAKubernetesCluster() throws IOException {
    assertThat(domain("search example.org\n\nnameserver 10.0.0.1")).isEmpty();
    assertThat(ClusterDomainDetector.read(folder.resolve("missing"))).isEmpty();
  }

  @Test
  void differentDomainIsAnErrorUnlessItResolves() throws IOException {
    var file = Files.writeString(folder.resolve("resolv.conf"), "search svc.example.org");
    Predicate<String> dns = "kubernetes.default.svc.alias.test."::equals;

    assertThat(ClusterDomainDetector.findError("cluster.local", file, dns))
        .get()
        .asString()
        .contains("Set it to example.org");
    assertThat(ClusterDomainDetector.findError("alias.test", file, dns)).isEmpty();
    assertThat(ClusterDomainDetector.findError("example.org", file, dns)).isEmpty();
  }

  private Optional<String> domain(String resolvConf) throws IOException {
    return ClusterDomainDetector.read(Files.writeString(folder.resolve("resolv.conf"), resolvConf));
  }
}

package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.storage.cloud.CloudBucket;
import dev.quorate.backup.storage.cloud.CloudStorage;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.testing.CloudEmulator;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.Squid;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the emulators of Azure and Google Cloud behind a real Squid that requires a login. */
@Tag("storage")
class CloudProxyIT {
  @TempDir Path folder;
  @TempDir Path squidFolder;
  @AutoClose private CloudEmulator plain;
  @AutoClose private CloudEmulator tls;
  @AutoClose private StubHttpServer recording;
  @AutoClose private StubHttpServer forbidden;
  @AutoClose private Squid squid;
  private CloudVendor vendor;

  private void start(CloudVendor chosen) throws Exception {
    vendor = chosen;
    var certificate = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of("localhost")));
    plain =
        new CloudEmulator(
            vendor, Files.createDirectory(folder.resolve("plain")), "127.0.0.1", Map.of());
    tls =
        new CloudEmulator(
            vendor, Files.createDirectory(folder.resolve("tls")), "localhost", certificate);
    recording = StubHttpServer.start(certificate);
    forbidden = StubHttpServer.start(certificate);
    squid =
        new Squid(
            squidFolder,
            List.of(plain.endpoint(), tls.endpoint(), tls.tokenService(), recording.address()));
  }

  private CloudStorage store(URI endpoint, URI proxy, Path proxySecret) throws IOException {
    var bucket =
        new CloudBucket(
            vendor,
            CloudEmulator.name(vendor, CloudEmulator.BUCKET),
            endpoint,
            Optional.of(MountedSecrets.write(folder, tls.secret())),
            Optional.of(new HttpProxy(proxy, Optional.of(proxySecret))));
    return new CloudStorage(bucket, "files", _ -> {});
  }

  private Path secretFor(URI proxy) throws IOException {
    return MountedSecrets.write(folder, squid.secret(proxy));
  }

  @ParameterizedTest
  @EnumSource
  void storageWorksOnEachRouteOnlyWithTheRightLogin(CloudVendor chosen) throws Exception {
    start(chosen);
    var content = new byte[5 << 20];
    new Random(1).nextBytes(content);
    var file = Files.write(folder.resolve("file"), content);

    for (var proxy : List.of(squid.url(), squid.tlsUrl())) {
      assertWorksOnlyWithTheRightLogin(plain.endpoint(), proxy, file);
      assertWorksOnlyWithTheRightLogin(tls.endpoint(), proxy, file);
    }
    assertWorksOnlyWithTheRightLogin(tls.endpoint(), squid.inspectingUrl(), file);
    if (vendor == CloudVendor.GOOGLE) {
      assertThat(squid.requests()).contains("POST " + tls.tokenService());
    }
  }

  private void assertWorksOnlyWithTheRightLogin(URI endpoint, URI proxy, Path file)
      throws IOException {
    var secret = secretFor(proxy);
    var read = folder.resolve("read");
    Files.writeString(secret.resolve("PROXY_PASSWORD"), "outdated");
    try (var store = store(endpoint, proxy, secret)) {
      assertThatThrownBy(store::list)
          .hasMessageContainingAll("through the proxy " + proxy, "HTTP 407", "PROXY_PASSWORD")
          .hasMessageNotContaining("outdated");

      Files.writeString(secret.resolve("PROXY_PASSWORD"), Squid.PASSWORD);
      store.put("one", file);
      assertThat(store.get("one", read)).isTrue();
      assertThat(read).hasSameBinaryContentAs(file);
      assertThat(store.list()).containsExactly("one");
      store.delete("one");
      assertThat(store.get("one", read)).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource
  void refusalsAreBlamedOnTheProxyAndItsLoginNeverReachesTheEndpoint(CloudVendor chosen)
      throws Exception {
    start(chosen);
    try (var store = store(forbidden.address(), squid.url(), secretFor(squid.url()))) {
      assertThatThrownBy(store::list).hasMessageContainingAll("HTTP 403", "the proxy's log");
    }
    for (var proxy : List.of(squid.tlsUrl(), squid.inspectingUrl())) {
      var secret = secretFor(proxy);
      Files.delete(secret.resolve("PROXY_CA"));
      try (var store = store(tls.endpoint(), proxy, secret)) {
        assertThatThrownBy(store::list).hasMessageContainingAll("unknown CA", "PROXY_CA");
      }
    }
    recording.respondByDefault(407, "");
    try (var store = store(recording.address(), squid.url(), secretFor(squid.url()))) {
      assertThatThrownBy(() -> store.delete("one")).hasMessageContaining("HTTP 407");
    }
    assertThat(recording.requests())
        .isNotEmpty()
        .allMatch(request -> request.header("Proxy-Authorization") == null);
  }
}

package dev.quorate.zookeeper.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ClientSettingsTest {

  /**
   * Otherwise the slower sessions would leave partial files behind that contain the private key.
   */
  @Test
  void concurrentSessionsWriteTheKeyFileOnce() throws Exception {
    int sessions = 8;
    var login = new Login.Anonymous(Optional.of(new ClientCertificate("a key", "")));
    var barrier = new CyclicBarrier(sessions);
    Callable<Path> session =
        () -> {
          barrier.await();
          var settings = ClientSettings.of(List.of("zk-0:2281"), login, Duration.ofSeconds(1));
          return Path.of(settings.getProperty("zookeeper.ssl.keyStore.location"));
        };

    try (var threads = Executors.newFixedThreadPool(sessions)) {
      var files =
          threads.invokeAll(Collections.nCopies(sessions, session)).stream()
              .map(f -> f.resultNow())
              .distinct()
              .toList();

      assertThat(files).singleElement().satisfies(file -> assertThat(file).hasContent("a key"));
      assertThat(files.getFirst().getParent().toFile().list())
          .as("that and whom it trusts")
          .hasSize(2);
    }
  }
}

package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which connection limits of the spec a running member adopts. */
class ConnectionLimitsTest {
  @TempDir Path folder;

  @AutoClose
  private final URLClassLoader extension =
      new URLClassLoader(
          new URL[] {getClass().getResource("/META-INF/member-extension/")},
          getClass().getClassLoader());

  private final ServerCnxnFactory factory =
      new NIOServerCnxnFactory() {
        {
          maxCnxns = 100;
          maxClientCnxns = 20;
        }
      };
  private Path file;
  private Object limits;

  @BeforeEach
  void start() throws Exception {
    file = folder.resolve("limits");
    var constructor =
        extension
            .loadClass("dev.quorate.member.sync.ConnectionLimits")
            .getDeclaredConstructor(ServerCnxnFactory.class, Path.class);
    constructor.setAccessible(true);
    limits = constructor.newInstance(factory, file);
  }

  private List<Integer> limitsAfterUpdate() throws Exception {
    var update = limits.getClass().getDeclaredMethod("update");
    update.setAccessible(true);
    update.invoke(limits);
    return List.of(factory.getMaxCnxns(), factory.getMaxClientCnxnsPerHost());
  }

  private List<Integer> limitsForSpec(int total, int perClient) throws Exception {
    Files.writeString(file, "maxCnxns=%d\nmaxClientCnxns=%d\n".formatted(total, perClient));
    return limitsAfterUpdate();
  }

  @ParameterizedTest
  @CsvSource({"500, 20, 500, 20", "100, 60, 100, 60", "0, 0, 0, 0", "50, 10, 100, 20"})
  void limitsRiseButNeverFallBelowThoseOfTheStart(
      int total, int perClient, int expectedTotal, int expectedPerClient) throws Exception {
    assertThat(limitsForSpec(total, perClient)).containsExactly(expectedTotal, expectedPerClient);
  }

  /** No restart follows, because the pod has the revision of the spec again. */
  @Test
  void revertedEditRestoresTheLimits() throws Exception {
    assertThat(limitsForSpec(0, 60)).containsExactly(0, 60);
    assertThat(limitsForSpec(100, 20)).containsExactly(100, 20);
  }

  @Test
  void missingFileChangesNothing() throws Exception {
    assertThat(limitsAfterUpdate()).containsExactly(100, 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "maxCnxns=500", "maxCnxns=many\nmaxClientCnxns=0"})
  void invalidFileChangesNothing(String content) throws Exception {
    Files.writeString(file, content);
    assertThat(limitsAfterUpdate()).containsExactly(100, 20);
  }
}

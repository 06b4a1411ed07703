package dev.quorate.testing;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.local.process.ZooKeeperProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.stream.Stream;

/** Starts a server of a {@link BareEnsemble} with the sync guard, as the start script does. */
public final class SyncGuard {
  private static final String MAIN_CLASS = "dev.quorate.member.sync.GuardedMain";

  private SyncGuard() {}

  public static void start(ZooKeeperProcess server, String... jvmOptions) {
    try {
      Files.write(
          server.extensionJar(),
          Base64.getDecoder().decode(MemberScripts.fromClasspath().extension()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.start(
        Stream.concat(Stream.of(jvmOptions), Stream.of(MAIN_CLASS)).toArray(String[]::new));
  }
}

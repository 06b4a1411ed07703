package dev.quorate.mistakes;

import dev.quorate.local.LocalCluster;
import dev.quorate.local.LocalClusterOptions;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.scenario.UserShell;
import dev.quorate.testing.CloudEmulator;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.SlowMachineSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** The local cluster and the operator that all trials share, with services that start on demand. */
final class Platform implements AutoCloseable {

  private final Path folder;
  private final LocalCluster local;
  private final FakeCertManager certManager;
  private final UserShell shell;
  private final AtomicInteger namespaces = new AtomicInteger();
  private final Map<Object, FutureTask<?>> shared = new ConcurrentHashMap<>();
  private final Map<CloudVendor, CloudEmulator> emulators = new EnumMap<>(CloudVendor.class);
  private S3TestServer s3;

  /**
   * @param name the folder in {@code target/scenarios} that gets the logs and the transcript
   */
  Platform(String name) throws IOException, GeneralSecurityException {
    folder = Path.of("target", "scenarios", name).toAbsolutePath();
    local = LocalCluster.start(LocalClusterOptions.defaults(folder));
    certManager = new FakeCertManager(local.client(), new ExternalCa("EC"));
    shell = UserShell.create(folder, local.kubeconfig());
    Policies.install(local);
    var settings = new HashMap<>(SlowMachineSettings.OPERATOR_ENV);
    settings.put("QUORATE_RESYNC", "5s");
    settings.put("QUORATE_DIAGNOSIS_INTERVAL", "5m");
    settings.put("QUORATE_CONCURRENT_CHANGES", "1000");
    local.startOperator(settings);
  }

  LocalCluster local() {
    return local;
  }

  /** Also discards the API server's past requests and objects, which would fill the heap. */
  Sandbox newSandbox() {
    local.api().requestLog().clear();
    local.api().compact();
    return new Sandbox(this, "trial-%03d".formatted(namespaces.incrementAndGet()));
  }

  /** Runs a command of the user, whose current namespace is the given one. */
  void run(String namespace, String command) throws IOException {
    shell.runOrFail(
        "kubectl() { command kubectl \"$@\" -n %s; }; %s".formatted(namespace, command));
  }

  synchronized S3TestServer s3() throws IOException {
    if (s3 == null) {
      s3 = S3TestServer.start(Files.createDirectories(folder.resolve("s3")), "127.0.0.1");
    }
    return s3;
  }

  synchronized CloudEmulator emulator(CloudVendor vendor)
      throws IOException, GeneralSecurityException {
    if (!emulators.containsKey(vendor)) {
      emulators.put(vendor, new CloudEmulator(vendor, newFolder(), "127.0.0.1", Map.of()));
    }
    return emulators.get(vendor);
  }

  Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "files");
  }

  /** Returns the objects of an ensemble that was created with the correct manifest. */
  Snapshot objectsWithoutMistake(Setup setup) throws Exception {
    return once(
        setup,
        Snapshot.class,
        () -> {
          try (var procedure = new Procedure(newSandbox(), setup, _ -> {})) {
            procedure.prepare(Check.CREATE);
            return procedure.createWithoutMistake(Check.CREATE);
          }
        });
  }

  /** Runs the task for the first caller with this key. Later callers wait for its result. */
  <T> T once(Object key, Class<T> type, Callable<T> task)
      throws InterruptedException, ExecutionException {
    var future = shared.computeIfAbsent(key, _ -> new FutureTask<>(task));
    future.run();
    return type.cast(future.get());
  }

  /** Appends to the file that shows what users were told in each trial. */
  synchronized void record(String text) {
    try {
      Files.writeString(
          folder.resolve("transcript.txt"),
          text,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    certManager.close();
    local.close();
    emulators.values().forEach(CloudEmulator::close);
    if (s3 != null) {
      s3.close();
    }
  }
}

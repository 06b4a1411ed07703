package dev.quorate.bench;

import dev.quorate.bench.PageRows.Figure;
import dev.quorate.local.controllers.Directories;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.testing.CloudEmulator;
import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Compares the time and the memory of backups to the emulators of Azure and Google Cloud with those
 * to S3.
 */
final class CloudStorageBench implements Benchmark {
  private static final int RUNS = Integer.getInteger("quorate.bench.runs", 5);
  private static final int ZNODES = 1_000_000;
  private static final int MEMORY_MEBIBYTES = 2500;
  private static final int INIT_LIMIT = 30;
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

  private final Map<String, List<Double>> peakMebibytes = new LinkedHashMap<>();
  private QuorateEnsemble ensemble;
  private int backups;

  @Override
  public void measure(ResultTable resultTable) throws Exception {
    var folder = Files.createTempDirectory("buckets");
    try (var cluster = InstalledCluster.open();
        var s3 =
            S3TestServer.start(Files.createDirectory(folder.resolve("s3")), cluster.nodeAddress());
        var azure = start(CloudVendor.AZURE, folder, cluster);
        var gcs = start(CloudVendor.GOOGLE, folder, cluster)) {
      ensemble = new QuorateEnsemble(cluster, "quorate");
      ensemble.create(MEMORY_MEBIBYTES, INIT_LIMIT);
      TreeFiller.fill(ensemble.addresses().getFirst(), 0, ZNODES);
      cluster.applyManifest(azure.secretManifest("azure"));
      cluster.applyManifest(gcs.secretManifest("gcs"));
      var inS3 = ensemble.createEncryptedStorage(s3);
      // The first copy also compiles the leader's code.
      ensemble.backUp("warm-up", inS3);
      new PageRows(resultTable)
          .compare(
              ZNODES,
              RUNS,
              backupTo("encrypted backup to S3", inS3),
              backupTo("Encrypted backup to Azure", encrypted(azure.section("azure"))),
              backupTo("Encrypted backup to GCS", encrypted(gcs.section("gcs"))));
      peakMebibytes.forEach(
          (label, peaks) -> resultTable.addRow("Peak memory: " + label, new Samples("MiB", peaks)));
    } finally {
      Directories.delete(folder);
    }
  }

  private static CloudEmulator start(CloudVendor vendor, Path folder, InstalledCluster cluster)
      throws Exception {
    return new CloudEmulator(
        vendor,
        Files.createDirectory(folder.resolve(vendor.field())),
        cluster.nodeAddress(),
        Map.of());
  }

  private static String encrypted(String section) {
    return "{\"keySecretName\": \"store\", %s}".formatted(section);
  }

  private Figure backupTo(String label, String storage) {
    return new Figure(
        label,
        () -> {
          var start = Instant.now();
          var end =
              CompletableFuture.supplyAsync(() -> {
                ensemble.backUp("backup-" + ++backups, storage);
                return Instant.now();
              });
          peakMebibytes.computeIfAbsent(label, _ -> new ArrayList<>()).add(watchPeakMemory(end));
          return Duration.between(start, end.join());
        });
  }

  /**
   * Returns the highest resident memory of the backup pod's process, which this machine's kernel
   * runs.
   */
  private static double watchPeakMemory(CompletableFuture<Instant> end)
      throws InterruptedException {
    var status = Optional.<Path>empty();
    double peak = 0;
    while (!end.isDone()) {
      Thread.sleep(SAMPLE_INTERVAL);
      status = status.or(CloudStorageBench::findBackupProcess);
      peak = Math.max(peak, status.map(CloudStorageBench::readPeakMebibytes).orElse(0.0));
    }
    return peak;
  }

  private static Optional<Path> findBackupProcess() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").endsWith("BackupMain backup"))
        .map(process -> Path.of("/proc/" + process.pid() + "/status"))
        .findFirst();
  }

  /** Returns 0 once the process has exited. */
  private static double readPeakMebibytes(Path status) {
    try {
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
          .sum();
    } catch (IOException _) {
      return 0;
    }
  }
}

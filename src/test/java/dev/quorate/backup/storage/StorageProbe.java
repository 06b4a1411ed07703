package dev.quorate.backup.storage;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** Programs that print the error of a storage, for causes that need a separate process. */
final class StorageProbe {
  /** The test that has started the process reads this output. */
  private static final PrintStream OUTPUT = System.out;

  private StorageProbe() {}

  private interface Operation {
    void run() throws IOException;
  }

  private static void print(Operation operation) {
    try {
      operation.run();
      OUTPUT.println("works");
    } catch (IOException e) {
      OUTPUT.println(e.getMessage());
    }
  }

  /** Writes, reads, locates, lists and deletes. The arguments are the directory and a file. */
  static final class OnVolume {
    private OnVolume() {}

    public static void main(String[] args) {
      var store = new DirectoryStorage(Path.of(args[0]));
      var file = Path.of(args[1]);
      var copy = file.resolveSibling("copy");
      print(() -> store.put("new", file));
      print(() -> store.get("old", copy));
      print(() -> store.locate("old", copy));
      print(store::list);
      print(() -> store.delete("old"));
    }
  }

  /** Lists a bucket. The arguments are the endpoint, the Secret, and any proxy. */
  static final class InS3 {
    private InS3() {}

    public static void main(String[] args) {
      var bucket =
          new S3Bucket(
              "backups",
              "us-east-1",
              Optional.of(URI.create(args[0])),
              /* pathStyle= */ false,
              Optional.of(Path.of(args[1])),
              Optional.empty(),
              args.length > 2
                  ? Optional.of(new HttpProxy(URI.create(args[2]), Optional.empty()))
                  : Optional.empty());
      try (var store = new S3Storage(bucket, "ns/zk", BackoffStrategy.retryImmediately())) {
        print(store::list);
      }
    }
  }
}

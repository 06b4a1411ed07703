package dev.quorate.image;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How the operator's JVM is started in the image. */
public final class JvmArguments {
  static final String MAIN = "dev.quorate.Main";

  /** An operator waits far more than it computes: small and predictable beats fast at its peak. */
  public static final List<String> GENERAL =
      List.of(
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          // Memory follows what is live, up and down.
          "-XX:MaxRAMPercentage=60",
          "-XX:MinHeapFreeRatio=10",
          "-XX:MaxHeapFreeRatio=20",
          "-XX:-ShrinkHeapInSteps",
          "-XX:NewRatio=8",
          "-XX:MarkSweepAlwaysCompactCount=1",
          "-XX:TrimNativeHeapInterval=60000",
          "-XX:+UseStringDeduplication",
          "-XX:+UseCompactObjectHeaders",
          // These would wake up five times a second to find nothing to clean up.
          "-XX:AsyncDeflationInterval=30000",
          "-XX:ServiceThreadCleanupInterval=30000",
          // Anywhere else, each process would rewrite the cache's addresses in a copy of its own.
          "-XX:ArchiveRelocationMode=0",
          // No code for the processor of whoever builds, of which others die (JDK-8388703).
          "-XX:-AOTAdapterCaching",
          // Netty, which ZooKeeper's client loads, would put four warnings into the log.
          "--sun-misc-unsafe-memory-access=allow");

  private JvmArguments() {}

  /** Lines of the argument file. */
  static List<String> of(ImageLayout layout) {
    List<String> arguments = new ArrayList<>(GENERAL);
    if (layout.hasCache()) {
      arguments.add("-XX:AOTCache=" + layout.inImage(layout.cache()));
    }
    arguments.add("-cp");
    arguments.add(classPath(layout, layout::inImage));
    arguments.add(MAIN);
    return arguments;
  }

  /** The cache is valid only for the class path that it was made with, in the same order. */
  static String classPath(ImageLayout layout, Function<Path, String> name) {
    return layout.jars().stream().map(name).collect(Collectors.joining(":"));
  }
}

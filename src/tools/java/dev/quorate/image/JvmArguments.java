package dev.quorate.image;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Defines the JVM options and the class path of the operator in its container image. */
public final class JvmArguments {
  static final String MAIN_CLASS = "dev.quorate.Main";

  /**
   * The operator mostly waits, so these options favor a small and predictable footprint over peak
   * performance.
   */
  public static final List<String> COMMON_OPTIONS =
      List.of(
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          // Lets the heap grow and shrink with the live data.
          "-XX:MaxRAMPercentage=60",
          "-XX:MinHeapFreeRatio=10",
          "-XX:MaxHeapFreeRatio=20",
          "-XX:-ShrinkHeapInSteps",
          "-XX:NewRatio=8",
          "-XX:MarkSweepAlwaysCompactCount=1",
          "-XX:TrimNativeHeapInterval=60000",
          "-XX:+UseStringDeduplication",
          "-XX:+UseCompactObjectHeaders",
          // By default, these tasks wake up five times a second and find nothing to clean up.
          "-XX:AsyncDeflationInterval=30000",
          "-XX:ServiceThreadCleanupInterval=30000",
          // Maps the cache at its preferred address. Otherwise each process would relocate it in a
          // private copy.
          "-XX:ArchiveRelocationMode=0",
          // Keeps code for the build machine's CPU out of the cache, because it crashes other CPUs
          // (JDK-8388703).
          "-XX:-AOTAdapterCaching",
          // Otherwise Netty, which the ZooKeeper client loads, causes JVM warnings in the log.
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private JvmArguments() {}

  /** Returns the lines of the argument file. */
  static List<String> forImage(ImageLayout layout) {
    List<String> arguments = new ArrayList<>(COMMON_OPTIONS);
    if (layout.hasAotCache()) {
      arguments.add("-XX:AOTCache=" + layout.pathInImage(layout.aotCache()));
    }
    arguments.add("-cp");
    arguments.add(classPath(layout, layout::pathInImage));
    arguments.add(MAIN_CLASS);
    return arguments;
  }

  /**
   * Returns the class path. The AOT cache is valid only with the class path it was created with, in
   * the same order.
   */
  static String classPath(ImageLayout layout, Function<Path, String> pathFormatter) {
    return layout.jars().stream().map(pathFormatter).collect(Collectors.joining(":"));
  }
}

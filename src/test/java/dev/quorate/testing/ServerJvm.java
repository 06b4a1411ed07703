package dev.quorate.testing;

/** Finds the server behind a start script. */
public final class ServerJvm {
  private ServerJvm() {}

  /** The child of that process which is a JVM; the process itself when it has none. */
  public static long of(long script) {
    return ProcessHandle.of(script).stream()
        .flatMap(ProcessHandle::children)
        .filter(child -> child.info().command().orElse("").endsWith("/java"))
        .mapToLong(ProcessHandle::pid)
        .findFirst()
        .orElse(script);
  }
}

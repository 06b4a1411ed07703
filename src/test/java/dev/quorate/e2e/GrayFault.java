package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.local.process.Signals;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Faults after which a member's pod still looks healthy for some time. The test must run as root on
 * the node, inside its network, with iptables and strace installed.
 */
public enum GrayFault {
  PARTITION {
    @Override
    public Repair inject(String member, String leader) throws IOException {
      var outbound = drop(member, leader);
      var inbound = drop(leader, member);
      return () -> {
        outbound.close();
        inbound.close();
      };
    }
  },
  PARTITION_TOWARDS_LEADER {
    @Override
    public Repair inject(String member, String leader) throws IOException {
      return drop(member, leader);
    }
  },
  PARTITION_FROM_LEADER {
    @Override
    public Repair inject(String member, String leader) throws IOException {
      return drop(leader, member);
    }
  },
  FROZEN_PROCESS {
    @Override
    public Repair inject(String member, String leader) {
      var server = findServerProcess(member);
      Signals.send("STOP", server.pid());
      return () -> {
        if (server.isAlive()) {
          Signals.send("CONT", server.pid());
        }
      };
    }
  },
  /** The next fsync of the transaction log does not return. All other threads keep running. */
  HUNG_DISK {
    @Override
    public Repair inject(String member, String leader) throws IOException {
      var thread = findSyncThread(findServerProcess(member));
      var strace =
          new ProcessBuilder(
                  "strace",
                  "--attach=" + thread.getFileName(),
                  "--trace=fsync,fdatasync",
                  "--inject=fsync,fdatasync:delay_enter=600s")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      Eventually.holds(
          "strace is attached",
          () -> read(thread.resolve("status")).contains("TracerPid:\t" + strace.pid()));
      return () -> ProcessWaiter.killAndAwait(strace);
    }
  };

  /** Ends a fault. */
  public interface Repair extends AutoCloseable {
    @Override
    void close() throws IOException;
  }

  /** The arguments are pod IPs. */
  public abstract Repair inject(String member, String leader) throws IOException;

  private static Repair drop(String from, String to) throws IOException {
    iptables("-I", from, to);
    return () -> iptables("-D", from, to);
  }

  private static void iptables(String operation, String from, String to) throws IOException {
    var command =
        new ProcessBuilder(
            "iptables", "-w", operation, "FORWARD", "-s", from, "-d", to, "-j", "DROP");
    assertThat(ProcessWaiter.awaitExit(command.start()))
        .as("exit code of %s", command.command())
        .isZero();
  }

  public static ProcessHandle findServerProcess(String podIp) {
    return ProcessHandle.allProcesses()
        .filter(process -> read(proc(process).resolve("comm")).equals("java\n"))
        .filter(
            process -> read(proc(process).resolve("environ")).contains("POD_IP=" + podIp + "\0"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no server of this machine has the IP " + podIp));
  }

  private static Path findSyncThread(ProcessHandle server) throws IOException {
    try (Stream<Path> threads = Files.list(proc(server).resolve("task"))) {
      return threads
          .filter(thread -> read(thread.resolve("comm")).startsWith("SyncThread"))
          .findFirst()
          .orElseThrow();
    }
  }

  private static Path proc(ProcessHandle process) {
    return Path.of("/proc", Long.toString(process.pid()));
  }

  /** Empty if the process has exited. */
  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }
}

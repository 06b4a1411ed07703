package dev.quorate.scenario;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Slows down the disk of a running JVM, and restores it, by delaying every fsync. A slow block
 * device would require privileges on the machine, but the agent {@link FsyncDelayAgent} does not.
 */
public final class SlowDisk {
  private final Path agent;

  /**
   * @param folder the folder for the agent JAR
   */
  SlowDisk(Path folder) {
    try {
      agent = buildAgentJar(Files.createDirectories(folder).resolve("slow-force.jar"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path buildAgentJar(Path file) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", FsyncDelayAgent.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    var name = FsyncDelayAgent.class.getName().replace('.', '/') + ".class";
    try (var jar = new JarOutputStream(Files.newOutputStream(file), manifest);
        var classFile = FsyncDelayAgent.class.getClassLoader().getResourceAsStream(name)) {
      jar.putNextEntry(new JarEntry(name));
      classFile.transferTo(jar);
    }
    return file.toAbsolutePath();
  }

  /**
   * Delays every following fsync of the JVM by the given time.
   *
   * @param pid the PID of the JVM
   */
  public void delay(long pid, long millis) {
    try {
      var machine = VirtualMachine.attach(Long.toString(pid));
      try {
        machine.loadAgent(agent.toString(), Long.toString(millis));
      } finally {
        machine.detach();
      }
    } catch (AttachNotSupportedException
        | AgentLoadException
        | AgentInitializationException
        | IOException e) {
      throw new IllegalStateException("process " + pid, e);
    }
  }
}

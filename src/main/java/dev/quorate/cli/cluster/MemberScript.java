package dev.quorate.cli.cluster;

import dev.quorate.model.JarResources;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * A script that runs in a member's server container, where the volumes are mounted.
 *
 * @param text the bash script; its arguments are {@code $0}, {@code $1} and so on
 */
public record MemberScript(String text) {

  /** The pod in which a script runs. */
  public record Target(KubernetesClient client, String namespace, String pod, String container) {
    /** Selects the server container of a member. */
    public Target(KubernetesClient client, String namespace, String pod) {
      this(client, namespace, pod, ResourceKeys.SERVER_CONTAINER);
    }
  }

  /** Consumes the standard output of a script. */
  @FunctionalInterface
  public interface OutputReader {
    void read(InputStream stdout) throws IOException;
  }

  /** Loads a script from the package of a class. */
  public static MemberScript load(Class<?> base, String file) {
    return new MemberScript(JarResources.text(base, file));
  }

  /** Runs the script, and returns its output without surrounding white space. */
  public String readText(Target target, String... arguments) {
    var output = new ByteArrayOutputStream();
    run(target, stdout -> stdout.transferTo(output), arguments);
    return output.toString(StandardCharsets.UTF_8).strip();
  }

  /** Runs the script, and streams its output to the reader. */
  public void run(Target target, OutputReader outputReader, String... arguments) {
    run(target, InputStream.nullInputStream(), outputReader, arguments);
  }

  /**
   * Runs the script with input. The script must know the length of the input, because it never sees
   * end-of-file.
   */
  public void run(
      Target target, InputStream stdin, OutputReader outputReader, String... arguments) {
    var stderr = new ByteArrayOutputStream();
    try (var command = start(target, stderr, arguments)) {
      Thread.startVirtualThread(() -> send(stdin, command.getInput()));
      outputReader.read(command.getOutput());
      // The exit code arrives after all output, and only once that output has been read.
      command.getOutput().transferTo(OutputStream.nullOutputStream());
      if (command.exitCode().get() != 0) {
        throw new IOException("the command in the container exited with an error");
      }
    } catch (IOException e) {
      throw new CommandException(target.pod() + ": " + errorMessage(stderr, e));
    } catch (ExecutionException e) {
      throw new CommandException(target.pod() + ": " + errorMessage(stderr, e.getCause()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException("Interrupted.");
    }
  }

  /** Prefers the script's error output, which is more informative than the exception. */
  private static String errorMessage(ByteArrayOutputStream stderr, Throwable fallback) {
    var message = stderr.toString(StandardCharsets.UTF_8).strip();
    return message.isEmpty() ? fallback.getMessage() : message;
  }

  private ExecWatch start(Target target, OutputStream stderr, String... arguments) {
    return target
        .client()
        .pods()
        .inNamespace(target.namespace())
        .withName(target.pod())
        .inContainer(target.container())
        .redirectingInput()
        .redirectingOutput()
        .writingError(stderr)
        .exec(
            Stream.concat(Stream.of("/bin/bash", "-c", text), List.of(arguments).stream())
                .toArray(String[]::new));
  }

  private static void send(InputStream stdin, OutputStream to) {
    try {
      stdin.transferTo(to);
      to.flush();
    } catch (KubernetesClientException _) {
      // The script has exited, and reports the reason itself.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

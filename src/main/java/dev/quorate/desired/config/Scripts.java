package dev.quorate.desired.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The programs that run in a member's containers, by the names of their files: {@code start.sh}
 * prepares the volume and runs the server, {@code probe-loop.sh} answers the kubelet.
 *
 * @param files what each member gets with its next pod
 * @param counted what stands for them in a revision: what the first release counted. Any change of
 *     these restarts every member when the operator is upgraded
 */
public record Scripts(SortedMap<String, String> files, SortedMap<String, String> counted) {
  public static final String START = "start.sh";
  public static final String PROBES = "probe-loop.sh";
  private static final String PROBE = "probe.sh";
  private static final String FOLDER = "/dev/quorate/desired/";

  /** Those that this operator ships; the one place where this package reads anything. */
  public static Scripts shipped() {
    var files =
        List.of(
            START,
            "bootstrap.sh",
            "certificates.sh",
            "client-port.sh",
            "clients.sh",
            "server.sh",
            PROBE,
            PROBES);
    return new Scripts(
        texts(files, name -> name),
        texts(List.of(START, PROBE), name -> "counted/" + name + ".txt"));
  }

  private static SortedMap<String, String> texts(List<String> names, UnaryOperator<String> file) {
    var texts = new TreeMap<String, String>();
    names.forEach(name -> texts.put(name, read(file.apply(name))));
    return texts;
  }

  private static String read(String name) {
    try (var resource = Scripts.class.getResourceAsStream(FOLDER + name)) {
      if (resource == null) {
        throw new IllegalStateException("not in the operator's jar: " + name);
      }
      return new String(resource.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(name, e);
    }
  }
}

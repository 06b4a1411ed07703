package dev.quorate.ensemble.desired.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The scripts that run in a member's containers, by file name. {@code start.sh} prepares the volume
 * and runs the server, and {@code probe-loop.sh} answers the kubelet's probes.
 *
 * @param files the current scripts, which each member gets with its next pod
 * @param revisionInputs a frozen copy of the first release's scripts, which enters the revision
 *     (the hash whose change restarts members) instead of the current ones. Any change to this copy
 *     restarts every member when the operator is upgraded
 */
public record MemberScripts(
    SortedMap<String, String> files, SortedMap<String, String> revisionInputs) {
  public static final String START = "start.sh";
  public static final String PROBE_LOOP = "probe-loop.sh";
  private static final String PROBE = "probe.sh";
  private static final String RESOURCE_DIRECTORY = "/dev/quorate/desired/";

  /** Loads the scripts from the operator's jar. This is the only I/O in this package. */
  public static MemberScripts fromClasspath() {
    var files =
        List.of(
            START,
            "bootstrap.sh",
            "certificates.sh",
            "client-port.sh",
            "clients.sh",
            "relay.pl",
            "server.sh",
            "tools.sh",
            PROBE,
            PROBE_LOOP);
    return new MemberScripts(
        readAll(files, name -> name),
        readAll(List.of(START, PROBE), name -> "counted/" + name + ".txt"));
  }

  private static SortedMap<String, String> readAll(List<String> names, UnaryOperator<String> file) {
    var texts = new TreeMap<String, String>();
    names.forEach(name -> texts.put(name, read(file.apply(name))));
    return texts;
  }

  private static String read(String name) {
    try (var resource = MemberScripts.class.getResourceAsStream(RESOURCE_DIRECTORY + name)) {
      if (resource == null) {
        throw new IllegalStateException("resource is missing from the operator's JAR: " + name);
      }
      return new String(resource.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(name, e);
    }
  }
}

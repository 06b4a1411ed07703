package dev.quorate.ensemble.desired.config;

import dev.quorate.model.JarResources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The scripts that run in a member's containers, by file name. {@code start.sh} prepares the volume
 * and runs the server, and {@code probe-loop.sh} answers the kubelet's probes.
 *
 * @param files the current scripts, which each member gets with its next pod
 * @param revisionInputs the scripts of {@link FrozenRevisionInputs}
 * @param extension the jar that members load, as Base64; it does not enter the revision
 */
public record MemberScripts(
    SortedMap<String, String> files, SortedMap<String, String> revisionInputs, String extension) {
  public static final String START = "start.sh";
  public static final String PROBE_LOOP = "probe-loop.sh";
  private static final String PROBE = "probe.sh";
  private static final String RESOURCE_DIRECTORY = "/dev/quorate/desired/";
  private static final List<String> EXTENSION_CLASSES =
      List.of(
          "dev/quorate/member/DigestMd5Provider",
          "dev/quorate/member/DigestMd5Server",
          "dev/quorate/member/DigestResponse",
          "dev/quorate/member/KerberosProvider",
          "dev/quorate/member/LoginFailures",
          "dev/quorate/member/OperatorAdmission",
          "dev/quorate/member/Passwords",
          "dev/quorate/member/SaslProvider",
          "dev/quorate/member/ServiceTicket",
          "dev/quorate/member/SessionsCommand",
          "dev/quorate/member/access/AccessRules",
          "dev/quorate/member/access/StoredRecords",
          "dev/quorate/member/logging/LogLevelRequests",
          "dev/quorate/member/logging/VerboseFilter",
          "dev/quorate/member/sync/AccessRequirement",
          "dev/quorate/member/sync/AppliedOrder",
          "dev/quorate/member/sync/CompatibilityCheck",
          "dev/quorate/member/sync/ConnectionLimits",
          "dev/quorate/member/sync/ConstantPool",
          "dev/quorate/member/sync/ConstantPool$Reference",
          "dev/quorate/member/sync/EnforcingPeer",
          "dev/quorate/member/sync/ExitingSnapLog",
          "dev/quorate/member/sync/GuardedDatabase",
          "dev/quorate/member/sync/GuardedMain",
          "dev/quorate/member/sync/GuardedPeer",
          "dev/quorate/member/sync/LogUntilGap",
          "dev/quorate/member/sync/RecoveredSessions",
          "dev/quorate/member/sync/WithdrawnLogins",
          "org/apache/zookeeper/server/QuorateCnxnFactory",
          "org/apache/zookeeper/server/quorum/QuorateRoles",
          "org/apache/zookeeper/server/quorum/QuorateRoles$EnforcingFollower",
          "org/apache/zookeeper/server/quorum/QuorateRoles$EnforcingLeader",
          "org/apache/zookeeper/server/quorum/QuorateRoles$EnforcingObserver");

  /** Loads the scripts from the operator's jar. This is the only I/O in this package. */
  public static MemberScripts fromClasspath() {
    var files =
        List.of(
            START,
            "auth.sh",
            "bootstrap.sh",
            "certificates.sh",
            "client-port.sh",
            "clients.sh",
            "dynamic-config.sh",
            "files.sh",
            "foreign-data.sh",
            "relay.pl",
            "server.sh",
            "set-aside.sh",
            "tools.sh",
            PROBE,
            PROBE_LOOP);
    return new MemberScripts(readAll(files), FrozenRevisionInputs.scripts(), extensionJar());
  }

  private static SortedMap<String, String> readAll(List<String> names) {
    var texts = new TreeMap<String, String>();
    names.forEach(
        name -> texts.put(name, JarResources.text(MemberScripts.class, RESOURCE_DIRECTORY + name)));
    return texts;
  }

  /** The entries have a fixed time, so that the result depends only on the classes. */
  private static String extensionJar() {
    var bytes = new ByteArrayOutputStream();
    try (var jar = new ZipOutputStream(bytes)) {
      for (var name : EXTENSION_CLASSES) {
        var entry = new ZipEntry(name + ".class");
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        jar.putNextEntry(entry);
        jar.write(
            JarResources.bytes(
                MemberScripts.class, "/META-INF/member-extension/" + entry.getName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}

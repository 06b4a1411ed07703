package dev.quorate.testing;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.local.process.ZooKeeperDistribution;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * An ensemble whose members run as local processes through the real start script. They share the
 * configuration, the membership list, the superuser and a network. There is no operator, so the
 * test plays its role. Closing the ensemble kills all processes.
 */
public final class ScriptedEnsemble implements AutoCloseable {
  /** Password of the superuser. */
  public static final String PASSWORD = "correct-horse-battery-staple";

  private final Path folder;
  private final Path serverBin;
  private final String startOption;
  private final MemberNetwork network;
  private final Map<String, ScriptedMember> members = new LinkedHashMap<>();
  private final List<MemberProcess> processes = new ArrayList<>();

  private ScriptedEnsemble(Path folder, Path serverBin, String startOption) throws IOException {
    this.folder = folder;
    this.serverBin = serverBin;
    this.startOption = startOption;
    this.network = new MemberNetwork(folder.resolve("network"));
    for (var mount : List.of(configDir(), membership(), superuserDir())) {
      Files.createDirectories(mount);
    }
    var scripts = MemberScripts.fromClasspath();
    Files.writeString(configDir().resolve("extension.jar.base64"), scripts.extension());
    for (var script : scripts.files().entrySet()) {
      Files.writeString(configDir().resolve(script.getKey()), script.getValue());
    }
    writeZooCfg(StaticZooCfg.TEXT);
    try (InputStream logback =
        ScriptedEnsemble.class.getResourceAsStream("/zookeeper/logback-member.xml")) {
      Files.copy(logback, configDir().resolve("logback.xml"));
    }
    Files.writeString(superuserDir().resolve("digest"), superuserDigest());
    setFormed(false);
    setClusterUid("first");
  }

  /** Creates an ensemble whose members run real servers of the given release. */
  public static ScriptedEnsemble of(ZooKeeperDistribution release, Path folder) throws IOException {
    return new ScriptedEnsemble(folder, release.bin(), release.aotCacheOption());
  }

  /** Creates an ensemble whose {@code zkServer.sh} only prints how it was called. */
  public static ScriptedEnsemble withFakeServers(Path folder) throws IOException {
    var bin = Files.createDirectories(folder.resolve("fake"));
    var server = bin.resolve("zkServer.sh");
    Files.writeString(
        server, "#!/usr/bin/env bash\necho \"server: ZOOCFGDIR=$ZOOCFGDIR arguments=$*\"\n");
    Files.setPosixFilePermissions(server, PosixFilePermissions.fromString("rwxr-xr-x"));
    return new ScriptedEnsemble(folder, bin, "");
  }

  /** Returns the pod with the given ordinal in the voters' StatefulSet. */
  public ScriptedMember voter(int ordinal) throws IOException {
    return member("zk-" + ordinal, 1);
  }

  /** Returns the pod with the given ordinal in the observers' StatefulSet. */
  public ScriptedMember observer(int ordinal) throws IOException {
    return member("zk-observer-" + ordinal, 101);
  }

  /** Returns voters 0 to {@code count - 1} and writes them to the membership list. */
  public List<ScriptedMember> voters(int count) throws IOException {
    var voters = new ArrayList<ScriptedMember>();
    for (int ordinal = 0; ordinal < count; ordinal++) {
      voters.add(voter(ordinal));
    }
    membership(voters.stream().map(voter -> voter.serverLine("participant")).toList());
    return voters;
  }

  public void membership(List<String> serverLines) throws IOException {
    Files.writeString(membership().resolve("servers"), String.join("\n", serverLines) + "\n");
  }

  public void setFormed(boolean formed) throws IOException {
    Files.writeString(membership().resolve("formed"), Boolean.toString(formed));
  }

  /** Sets the UID of the resource, which changes when a cluster is deleted and recreated. */
  public void setClusterUid(String uid) throws IOException {
    Files.writeString(membership().resolve("cluster-uid"), uid);
  }

  /** Sets the marker of the history that volumes must belong to. */
  public void setHistory(String mark) throws IOException {
    Files.writeString(membership().resolve("history"), mark);
  }

  /** Asks the members to confirm that their volumes are empty, as the operator does. */
  public void askToConfirmEmpty() throws IOException {
    Files.writeString(membership().resolve("confirm-empty"), "true");
  }

  public void writeZooCfg(String text) throws IOException {
    writeConfigFiles(Map.of("zoo.cfg", text));
  }

  /** Writes configuration files, replacing existing files with the same names. */
  public void writeConfigFiles(Map<String, String> files) throws IOException {
    for (var file : files.entrySet()) {
      Files.writeString(configDir().resolve(file.getKey()), file.getValue());
    }
  }

  public static String superuserDigest() {
    try {
      return DigestAuthenticationProvider.generateDigest("super:" + PASSWORD);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  public MemberNetwork network() {
    return network;
  }

  public Path configDir() {
    return folder.resolve("config");
  }

  public Path membership() {
    return folder.resolve("membership");
  }

  public Path superuserDir() {
    return folder.resolve("superuser");
  }

  String domain() {
    return "zk-members.test.svc.cluster.local";
  }

  Path folder() {
    return folder;
  }

  Path serverBin() {
    return serverBin;
  }

  Map<String, String> environment() {
    return Map.of(
        "QUORATE_CONFIG_DIR",
        configDir().toString(),
        "QUORATE_MEMBERSHIP_DIR",
        membership().toString(),
        "QUORATE_SUPERUSER_DIR",
        superuserDir().toString(),
        "JAVA_HOME",
        System.getProperty("java.home"),
        "JDK_JAVA_OPTIONS",
        network.jvmOption() + " " + startOption,
        "JMXDISABLE",
        "true",
        "ZK_SERVER_HEAP",
        "96",
        "SERVER_JVMFLAGS",
        "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+ExitOnOutOfMemoryError");
  }

  void register(MemberProcess process) {
    processes.add(process);
  }

  @Override
  public void close() {
    for (var process : processes) {
      process.kill();
    }
    killBackgroundJobs();
  }

  /** A script's background jobs end with its container. Here they would outlive the script. */
  private void killBackgroundJobs() {
    var scripts = configDir() + File.separator;
    ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(scripts))
        .forEach(ProcessHandle::destroyForcibly);
  }

  private ScriptedMember member(String podName, int idOffset) throws IOException {
    var member = members.get(podName);
    if (member == null) {
      member = new ScriptedMember(this, podName, idOffset);
      members.put(podName, member);
    }
    return member;
  }
}

package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.Kdc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An application with a ZookeeperUser of type Sasl, which owns the znode of its name. Its programs
 * run as processes in a folder with the files of the user's Secret, as they would in a pod.
 */
public final class SaslApplication {
  /** The first release that the operator allows with Kerberos. */
  public static final String VERSION = "3.9.7";

  private final Path folder;
  private final Path hosts;

  private SaslApplication(Path folder, Path hosts) {
    this.folder = folder;
    this.hosts = hosts;
  }

  /** Creates the user and its znode, and waits for the Secret. */
  public static SaslApplication create(RunningCluster cluster, String name, String login)
      throws IOException {
    var manifest =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: %s
        metadata: {name: %s, namespace: default}
        spec: {clusterRef: {name: zk}, %s}
        """;
    cluster.user().apply(manifest.formatted("ZookeeperUser", name, "type: Sasl, login: " + login));
    cluster
        .user()
        .apply(manifest.formatted("ZookeeperZnode", name, "path: /" + name + ", owner: " + name));
    var secret =
        cluster.local().client().secrets().inNamespace("default").withName(name + "-zookeeper");
    cluster.await(() -> assertThat(secret.get().getData()).containsKey("client.properties"));
    var hosts = cluster.local().kubelet().files().hostsFile().toAbsolutePath();
    var folder = Files.createTempDirectory(hosts.getParent(), name);
    for (var entry : SecretData.decodeAll(secret.get().getData()).entrySet()) {
      Files.writeString(folder.resolve(entry.getKey()), entry.getValue());
    }
    return new SaslApplication(folder, hosts);
  }

  /** Also creates the principal, and gives the application its keytab and krb5.conf. */
  public static SaslApplication create(
      RunningCluster cluster, String name, String principal, Kdc kdc)
      throws IOException, InterruptedException {
    var application = create(cluster, name, principal);
    Files.copy(kdc.addPrincipal(principal), application.folder.resolve("keytab"));
    Files.copy(kdc.configuration(), application.folder.resolve("krb5.conf"));
    application.edit("jaas.conf", "/zookeeper-kerberos/keytab", "keytab");
    return application;
  }

  /** Returns the spec line for Kerberos with the Secret of {@link Kdc#secret}. */
  public static String kerberosSpec(String clients, String principal) {
    return "sasl: {clients: %s, kerberos: {principal: %s, secretName: %s}}"
        .formatted(clients, principal, Kdc.SECRET);
  }

  public Path path(String file) {
    return folder.resolve(file);
  }

  public String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  public void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  public void edit(String file, String from, String to) throws IOException {
    assertThat(read(file)).contains(from);
    write(file, read(file).replace(from, to));
  }

  /** Runs a command of ZooKeeper's shell below the user's chroot, and returns the output. */
  public String zkCli(String... command) throws IOException, InterruptedException {
    var process =
        java(Path.of(System.getProperty("java.home")), ZooKeeperDistribution.of(VERSION).lib());
    process.command().add("org.apache.zookeeper.ZooKeeperMain");
    process.command().addAll(List.of("-client-configuration", "client.properties"));
    process.command().addAll(List.of("-server", read("connectString")));
    process.command().addAll(List.of(command));
    return run(process);
  }

  /** Creates the znode {@code /kazoo} with kazoo, and returns the output. */
  public String kazoo() throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(
            program("kazoo").resolve("bin/python").toString(),
            source("kazoo_client.py"),
            hosts.toString());
    process.environment().put("KRB5_CONFIG", "krb5.conf");
    process.environment().put("KRB5_CLIENT_KTNAME", "keytab");
    process.environment().put("KRB5CCNAME", "MEMORY:");
    return run(process);
  }

  /**
   * Returns the command for a JVM with the jars of a program of {@code dev/install/test-program}.
   * Such software takes the SASL settings of {@code client.properties} as system properties.
   */
  public ProcessBuilder javaWith(String jars, String... arguments) throws IOException {
    var process = java(program("java").resolve("lib/jvm"), program(jars));
    read("client.properties")
        .lines()
        .filter(line -> line.matches("zookeeper\\.(server\\.principal|fips-mode)=.*"))
        .forEach(line -> process.command().add("-D" + line));
    process.command().addAll(List.of(arguments));
    return process;
  }

  private ProcessBuilder java(Path home, Path jars) {
    return new ProcessBuilder(
        new ArrayList<>(
            List.of(
                home.resolve("bin/java").toString(),
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts,
                "-Djava.security.auth.login.config=jaas.conf",
                "-Djava.security.krb5.conf=krb5.conf",
                "-cp",
                ".:" + jars + "/*")));
  }

  /** Starts a process, which writes its output to the named file. */
  public Process start(ProcessBuilder process, String log) throws IOException {
    return process
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve(log).toFile())
        .start();
  }

  /** Runs a process, and returns its output followed by {@code exit code N}. */
  public String run(ProcessBuilder builder) throws IOException, InterruptedException {
    var process = start(builder, "output");
    try {
      boolean ended = process.waitFor(Eventually.REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      assertThat(ended).as("the process has ended: %s", read("output")).isTrue();
      return read("output") + "\nexit code " + process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the path of a client program's source file. */
  public static String source(String name) {
    return Path.of("src/test/resources/sasl", name).toAbsolutePath().toString();
  }

  private static Path program(String name) {
    return GoPrograms.ensureBuilt("test-program", name);
  }
}

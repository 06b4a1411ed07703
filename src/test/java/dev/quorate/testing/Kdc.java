package dev.quorate.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A real MIT Kerberos KDC on the loopback interface, with its database in a new folder. */
public final class Kdc implements AutoCloseable {
  public static final String REALM = "EXAMPLE.COM";

  /** The name of the Secret that {@link #secret} returns. */
  public static final String SECRET = "zk-kerberos";

  /** The key types of the realm, in the order of RHEL 9. Tickets have the first one. */
  public static final List<String> KEY_TYPES =
      List.of("aes256-cts-hmac-sha384-192", "aes256-cts-hmac-sha1-96");

  private static final InetAddress ADDRESS = InetAddress.ofLiteral("127.0.0.1");

  private final Path programs = GoPrograms.ensureBuilt("test-program", "kdc");
  private final Path folder;
  private final int port;
  private Process server;

  private Kdc(Path folder, int port) {
    this.folder = folder;
    this.port = port;
  }

  /** Creates the realm. Its principals can be managed whether or not the KDC runs. */
  public static Kdc create() throws IOException, InterruptedException {
    Kdc kdc;
    try (var free = new ServerSocket(0, 1, ADDRESS)) {
      var parent = Files.createDirectories(Path.of("target", "kdc").toAbsolutePath());
      kdc = new Kdc(Files.createTempDirectory(parent, "realm"), free.getLocalPort());
    }
    Files.writeString(
        kdc.configuration(),
        """
        [libdefaults]
          default_realm = %1$s
          udp_preference_limit = 1
          dns_lookup_kdc = false
          dns_canonicalize_hostname = false
          rdns = false
        [realms]
          %1$s = {
            kdc = 127.0.0.1:%2$d
          }
        """
            .formatted(REALM, kdc.port));
    Files.writeString(
        kdc.folder.resolve("kdc.conf"),
        """
        [realms]
          %1$s = {
            kdc_listen = ""
            kdc_tcp_listen = 127.0.0.1:%2$d
            database_name = "%3$s/principals"
            key_stash_file = "%3$s/stash"
            supported_enctypes = %4$s aes128-cts-hmac-sha1-96
          }
        [logging]
          kdc = STDERR
        """
            .formatted(REALM, kdc.port, kdc.folder, String.join(" ", KEY_TYPES)));
    kdc.run("", "sbin/kdb5_util", "create", "-s", "-P", "master password");
    return kdc;
  }

  /** Starts the KDC, and returns when it accepts connections. */
  public void start() throws IOException {
    server =
        command("sbin/krb5kdc", "-n").redirectOutput(folder.resolve("kdc.log").toFile()).start();
    Eventually.passes(() -> new Socket(ADDRESS, port).close());
  }

  /** Returns the path of krb5.conf. */
  public Path configuration() {
    return folder.resolve("krb5.conf");
  }

  /** Runs a command of kadmin, such as {@code add_alias}. */
  public void admin(String... arguments) throws IOException, InterruptedException {
    run("", "sbin/kadmin.local", arguments);
  }

  /** Creates a principal, and returns its keytab. The keys have version 2. */
  public Path addPrincipal(String principal) throws IOException, InterruptedException {
    admin("add_principal", "-randkey", principal);
    return exportNewKeys(principal);
  }

  /** Replaces the keys of a principal in the KDC, and returns a keytab with only the new ones. */
  public Path exportNewKeys(String principal) throws IOException, InterruptedException {
    var keytab = newKeytabPath();
    admin("ktadd", "-k", keytab.toString(), principal);
    return keytab;
  }

  /**
   * Returns a keytab with the keys of a password, without changing the KDC. These are the commands
   * of docs/how-to/sasl.md.
   *
   * @param others keytabs whose keys it also gets
   */
  public Path futureKeys(
      String principal, int version, String password, List<String> types, Path... others)
      throws IOException, InterruptedException {
    var keytab = newKeytabPath();
    var commands = new StringBuilder();
    for (var other : others) {
      commands.append("read_kt %s\n".formatted(folder.relativize(other)));
    }
    for (var type : types) {
      commands.append(
          "add_entry -password -p %s -k %d -e %s\n%s\n"
              .formatted(principal, version, type, password));
    }
    run(commands + "write_kt " + folder.relativize(keytab) + "\n", "bin/ktutil");
    return keytab;
  }

  /** Makes the KDC use the keys that {@link #futureKeys} derives with {@link #KEY_TYPES}. */
  public void changePassword(String principal, String password)
      throws IOException, InterruptedException {
    admin("change_password", "-e", String.join(",", KEY_TYPES), "-pw", password, principal);
  }

  /** Returns the Secret for {@code spec.sasl.kerberos.secretName}. */
  public Secret secret(String namespace, Path keytab) throws IOException {
    return new SecretBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(SECRET)
        .endMetadata()
        .addToData("keytab", Base64.getEncoder().encodeToString(Files.readAllBytes(keytab)))
        .addToData(
            "krb5.conf", Base64.getEncoder().encodeToString(Files.readAllBytes(configuration())))
        .build();
  }

  private Path newKeytabPath() throws IOException {
    return Files.createTempDirectory(folder, "keys").resolve("keytab");
  }

  private ProcessBuilder command(String program, String... arguments) {
    var command = new ArrayList<>(List.of(programs.resolve(program).toString()));
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("KRB5_CONFIG", configuration().toString());
    builder.environment().put("KRB5_KDC_PROFILE", folder.resolve("kdc.conf").toString());
    return builder;
  }

  private void run(String input, String program, String... arguments)
      throws IOException, InterruptedException {
    var process = command(program, arguments).start();
    try (var stdin = process.getOutputStream()) {
      stdin.write(input.getBytes(UTF_8));
    }
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("exit code of %s: %s", program, output).isZero();
  }

  @Override
  public void close() {
    if (server != null) {
      server.destroyForcibly();
    }
  }
}

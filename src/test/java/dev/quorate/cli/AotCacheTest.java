package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.RequiresLinux;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets the launcher create a cache with the real JVM and the real training run. */
@Tag("slow")
@RequiresLinux
class AotCacheTest {
  @TempDir private Path folder;
  private InstalledCli cli;

  @BeforeEach
  void install() throws Exception {
    cli = new InstalledCli(folder, Path.of(System.getProperty("java.home")));
    var classes = Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(
            System.out,
            System.err,
            "c0f",
            cli.lib.resolve("quorate.jar").toString(),
            "-C",
            classes.toString(),
            ".");
    var entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
    for (int i = 0; i < entries.length; i++) {
      if (entries[i].endsWith(".jar")) {
        Files.createSymbolicLink(cli.lib.resolve(i + ".jar"), Path.of(entries[i]));
      }
    }
  }

  @AfterEach
  void finishBackgroundJobs() {
    cli.awaitBackgroundJobs();
  }

  private List<String> runCommands() throws IOException {
    var outputs = new ArrayList<String>();
    for (var command :
        List.of("--help", "generate-completion", "status zk", "restore --help", "doctor --help")) {
      outputs.add(cli.run(command));
    }
    return outputs;
  }

  @Test
  void cacheProvidesTheClassesAndNeverChangesTheOutput() throws IOException {
    cli.environment.put("QUORATE_CLI_CACHE", "off");
    var expected = runCommands();
    var help = expected.getLast();
    assertThat(help).startsWith("Usage: quorate").endsWith("exit 0\n");
    cli.environment.remove("QUORATE_CLI_CACHE");

    assertThat(cli.run("doctor --help")).isEqualTo(help);
    assertThat(cli.awaitCaches()).hasSize(1);
    assertThat(runCommands()).isEqualTo(expected);
    assertThat(helpWith("-Xlog:class+load"))
        .contains("cli.cluster.LiveMember source: shared objects file")
        .as("a signed jar takes long to open")
        .doesNotContain("org.bouncycastle");
    cli.environment.put("_JAVA_OPTIONS", "-Xlog:class+load");
    assertThat(cli.run("--help")).as("needs no JVM").isEqualTo(expected.getFirst());
    assertThat(helpWith("-Xshare:off")).isEqualTo(help);
    assertThat(helpWith("-Xmx40g")).as("a heap that the cache does not fit").isEqualTo(help);

    var cache = cli.awaitCaches().getFirst();
    var content = Files.readAllBytes(cache);
    Files.delete(cache);
    InstalledCli.chmod(Files.write(cache, Arrays.copyOf(content, content.length / 2)), "rw-------");
    assertThat(cli.run("doctor --help")).as("a truncated cache").isEqualTo(help);
  }

  private String helpWith(String option) throws IOException {
    cli.environment.put("_JAVA_OPTIONS", option);
    var output = cli.run("doctor --help");
    cli.environment.remove("_JAVA_OPTIONS");
    return output.replaceFirst("Picked up .*\n", "");
  }
}

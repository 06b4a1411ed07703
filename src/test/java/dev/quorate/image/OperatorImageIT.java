package dev.quorate.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.LocalCluster;
import dev.quorate.local.LocalClusterOptions;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests the image that {@code ./mvnw -Pimage} built, and runs it as a container runtime would. To
 * test an image from {@code dev/release}, which has no AOT cache, pass {@code
 * -Dquorate.image=FILE}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorImageIT {
  private static final Path IMAGE_TAR =
      Path.of(System.getProperty("quorate.image", "target/quorate-image.tar"));
  private static final Path WORK_DIRECTORY = Path.of("target/image-it").toAbsolutePath();
  private static final Path EXAMPLE_MANIFEST =
      Path.of("deploy/examples/single-member/cluster.yaml");
  private static final String NEEDS_ROOT_MESSAGE =
      "only root can start a process in another file system";

  private UnpackedImage image;
  private Path root;

  @BeforeAll
  void unpack() throws Exception {
    deleteWorkDirectory();
    image = UnpackedImage.unpack(IMAGE_TAR, WORK_DIRECTORY.resolve("parts"));
    root = image.extractLayers(WORK_DIRECTORY.resolve("root"));
  }

  @AfterAll
  void deleteWorkDirectory() throws Exception {
    new ProcessBuilder("rm", "-rf", WORK_DIRECTORY.toString()).start().waitFor();
  }

  @Test
  void operatorImageBringsUpAnEnsemble(TestReporter reporter) throws Exception {
    if (!ChrootContainer.isSupported()) {
      assertThat(System.getenv("CI")).as(NEEDS_ROOT_MESSAGE).isNull();
      assumeTrue(false, NEEDS_ROOT_MESSAGE);
    }
    try (var cluster =
        LocalCluster.start(LocalClusterOptions.defaults(WORK_DIRECTORY.resolve("cluster")))) {
      cluster.apply(EXAMPLE_MANIFEST);
      var started = Instant.now();
      try (var operator = startOperator(cluster, Map.of("JDK_JAVA_OPTIONS", jvmOptions(cluster)))) {
        Eventually.holds("a status", () -> !operator.isRunning() || hasStatus(cluster));
        reporter.publishEntry("start to first status", elapsedSince(started));
        Eventually.holds("Ready", () -> !operator.isRunning() || isReady(cluster));
        assertThat(operator.isRunning()).as("%s", operator.log()).isTrue();
        reporter.publishEntry("resident", operator.residentMegabytes() + " MB");
        assertThat(operator.stop()).isEqualTo(143);
      }
    }
  }

  /** With {@code AOTMode=on}, the JVM fails to start if the cache does not match. */
  private String jvmOptions(LocalCluster cluster) {
    var hosts = cluster.kubelet().files().hostsFile();
    return (Files.exists(root.resolve("app/quorate.aot")) ? "-XX:AOTMode=on " : "")
        + "-Djdk.net.hosts.file=/mnt/"
        + WORK_DIRECTORY.resolve("cluster").relativize(hosts);
  }

  private ChrootContainer startOperator(LocalCluster cluster, Map<String, String> extraEnvironment)
      throws IOException {
    var environment = new TreeMap<>(extraEnvironment);
    environment.put("KUBECONFIG", "/mnt/" + cluster.kubeconfig().getFileName());
    environment.put("QUORATE_LEASE_NAMESPACE", "default");
    environment.put("QUORATE_HTTP_HOST", "127.0.0.1");
    environment.put("QUORATE_HTTP_PORT", "0");
    return ChrootContainer.start(
        root,
        image.config(),
        WORK_DIRECTORY.resolve("cluster"),
        environment,
        WORK_DIRECTORY.resolve("operator.log"));
  }

  private static String elapsedSince(Instant start) {
    return Duration.between(start, Instant.now()).toMillis() + " ms";
  }

  private static boolean hasStatus(LocalCluster cluster) {
    var small = cluster.client().resources(ZookeeperCluster.class).withName("small").get();
    return small != null && small.getStatus() != null;
  }

  private static boolean isReady(LocalCluster cluster) {
    var small = cluster.client().resources(ZookeeperCluster.class).withName("small").get();
    return small != null
        && small.getStatus() != null
        && small.getStatus().conditions().stream()
            .anyMatch(c -> c.type().equals("Ready") && c.status().equals("True"));
  }

  @Test
  void imageNameUserAndPortMatchTheDeploymentManifest() throws IOException {
    var deployment = Files.readString(Path.of("deploy/base/deployment.yaml"));
    JsonNode config = image.config();

    assertThat(deployment).contains("image: " + image.name() + "\n");
    assertThat(config.path("User").asText())
        .as("runAsNonRoot asks for a number, and the manifests leave it to the image")
        .isEqualTo("65532:65532");
    assertThat(deployment).contains("runAsNonRoot: true\n").doesNotContain("runAsUser");
    assertThat(config.at("/ExposedPorts").has("8080/tcp")).isTrue();
  }

  /** Without a UTF-8 locale, the JVM garbles non-ASCII file names, variables and output. */
  @Test
  void imageHasAUtf8Locale() throws IOException {
    assertThat(image.config().path("Env")).extracting(JsonNode::asText).contains("LANG=C.UTF-8");
  }

  /** Backup pods run code that the operator's start does not load, such as the S3 client. */
  @Test
  void runtimeHasTheModulesThatTheCodeUses() throws IOException {
    var arguments =
        new ArrayList<>(
            List.of("-q", "--multi-release", "25", "--ignore-missing-deps", "--print-module-deps"));
    arguments.addAll(List.of("-cp", String.join(":", listFiles("app/libs"))));
    arguments.addAll(listFiles("app/classpath"));
    var output = new StringWriter();
    var writer = new PrintWriter(output);
    int exitCode =
        ToolProvider.findFirst("jdeps")
            .orElseThrow()
            .run(writer, writer, arguments.toArray(String[]::new));

    assertThat(exitCode).as("%s", output).isZero();
    var present = Files.readString(root.resolve("opt/quorate/release")).split("[\" ]", -1);
    assertThat(output.toString().strip().split(",", -1))
        .filteredOn(module -> !module.equals("java.desktop"))
        .isNotEmpty()
        .isSubsetOf(present);
  }

  @Test
  void onlyBackupPodsHaveTheCloudLibraries() throws IOException {
    var operatorArguments = Files.readString(root.resolve("app/quorate.args"));
    var names =
        listFiles("app/libs").stream().map(file -> Path.of(file).getFileName().toString()).toList();
    var withoutOperator =
        names.stream().filter(name -> !operatorArguments.contains("/" + name)).toList();

    assertThat(withoutOperator)
        .anyMatch(name -> name.startsWith("azure-storage-blob"))
        .anyMatch(name -> name.startsWith("google-auth"));
    assertThat(names)
        .filteredOn(name -> Files.notExists(Path.of("target/quorate-cli/lib", name)))
        .containsExactlyElementsOf(withoutOperator);
  }

  /** Without this module, the JVM exits if a cluster injects a Java agent. */
  @Test
  void runtimeCanLoadJavaAgents() throws IOException {
    assertThat(Files.readString(root.resolve("opt/quorate/release"))).contains("java.instrument");
  }

  private List<String> listFiles(String directory) throws IOException {
    try (var files = Files.list(root.resolve(directory))) {
      return files.map(Path::toString).toList();
    }
  }

  @Test
  void operatorFilesAreNotWritableByTheImageUser() throws IOException {
    for (String directory : new String[] {"app", "opt/quorate"}) {
      try (var files = Files.walk(root.resolve(directory))) {
        assertThat(files).noneMatch(OperatorImageIT::isWritableByOthers);
      }
    }
  }

  private static boolean isWritableByOthers(Path file) {
    try {
      return !Files.isSymbolicLink(file)
          && Files.getPosixFilePermissions(file).toString().contains("OTHERS_WRITE");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void codeAndDependenciesAreInSeparateLayers() throws Exception {
    assertThat(image.layers()).hasSizeGreaterThanOrEqualTo(5);
    long layersWithCode = 0;
    for (Path layer : image.layers()) {
      String names = listEntries(layer);
      if (names.contains("app/classpath/quorate-")) {
        layersWithCode++;
        assertThat(names).doesNotContain("app/libs/");
      }
    }
    assertThat(layersWithCode).isEqualTo(1);
  }

  private static String listEntries(Path layer) throws IOException {
    var tar = new ProcessBuilder("tar", "--list", "--file", layer.toString());
    tar.redirectError(ProcessBuilder.Redirect.DISCARD);
    return new String(tar.start().getInputStream().readAllBytes(), UTF_8);
  }
}

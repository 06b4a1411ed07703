package dev.quorate.artifacts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * The artifacts and stored resources of a previous release, which {@code
 * dev/release.d/save-upgrade-fixtures} saves for upgrade tests.
 */
record Released(String name) {
  private static final Path ALL = Path.of("src/test/resources/released");
  private static final YAMLMapper YAML = new YAMLMapper();

  static List<Released> all() throws IOException {
    try (var folders = Files.list(ALL)) {
      return folders.sorted().map(folder -> new Released(folder.getFileName().toString())).toList();
    }
  }

  /** Returns the CRDs and the operator as manifests for kubectl. */
  String manifests() throws IOException {
    try (var packed = new GZIPInputStream(Files.newInputStream(file("install.yaml.gz")))) {
      return new String(packed.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  String chart(String chart) {
    return file(chart + ".tgz").toString();
  }

  /** Returns the custom resources as that release's operator left them on a real node. */
  List<ObjectNode> stored() throws IOException {
    var items = YAML.readTree(file("stored.yaml").toFile()).required("items");
    return items.valueStream().map(ObjectNode.class::cast).toList();
  }

  /** The data of a build before 13c0a85f must open, but a rollback to it is not supported. */
  boolean isPreRelease() {
    return !Files.exists(file("examples.yaml"));
  }

  /** Returns the example resources from that release's manual. Pre-release builds have none. */
  List<ObjectNode> examples() throws IOException {
    if (isPreRelease()) {
      return List.of();
    }
    try (var documents =
        YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(file("examples.yaml").toFile())) {
      return documents.readAll();
    }
  }

  private Path file(String file) {
    return ALL.resolve(name).resolve(file);
  }

  @Override
  public String toString() {
    return name;
  }
}

package dev.quorate.architecture;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The descriptions of all stored keys and files, and their Markdown tables. */
record StoredStateInventory(List<Section> sections) {
  static final Path FILE = Path.of("src/test/resources/stored-state.yaml");

  /** The writers and readers that are not files of this project. */
  static final Set<String> EXTERNAL_ACTORS = Set.of("user", "Kubernetes", "ZooKeeper");

  enum Kind {
    METADATA,
    RECORD,
    FILE
  }

  record Section(String title, Kind kind, List<Entry> entries) {}

  /**
   * One key or file.
   *
   * @param meaning null if the reference page of annotations explains the key
   */
  record Entry(
      @JsonProperty(required = true) String name,
      @JsonProperty(required = true) String object,
      String meaning,
      @JsonProperty(required = true) List<String> writers,
      @JsonProperty(required = true) List<String> readers,
      @JsonProperty(required = true) String ifLost) {}

  static StoredStateInventory read() throws IOException {
    return new StoredStateInventory(
        List.of(new YAMLMapper().readValue(FILE.toFile(), Section[].class)));
  }

  Stream<String> names(Kind kind) {
    return sections.stream()
        .filter(section -> section.kind() == kind)
        .flatMap(section -> section.entries().stream())
        .map(Entry::name);
  }

  Stream<String> writersAndReaders() {
    return sections.stream()
        .flatMap(section -> section.entries().stream())
        .flatMap(entry -> Stream.concat(entry.writers().stream(), entry.readers().stream()));
  }

  String toMarkdown() throws IOException {
    var reference = Files.readString(Path.of("docs/reference/annotations.md"));
    var text = new StringBuilder();
    for (var section : sections) {
      text.append("\n## ").append(section.title()).append("\n\n");
      text.append("| Name | Object | Meaning | Writer | Reader | If it is lost |\n");
      text.append("|---|---|---|---|---|---|\n");
      for (var entry : section.entries()) {
        var meaning = entry.meaning() == null ? linkTo(reference, entry.name()) : entry.meaning();
        text.append(
            "| `%s` | %s | %s | %s | %s | %s |\n"
                .formatted(
                    entry.name(),
                    entry.object(),
                    meaning,
                    format(entry.writers()),
                    format(entry.readers()),
                    entry.ifLost()));
      }
    }
    return text.append('\n').toString();
  }

  private static String linkTo(String reference, String key) {
    var heading = Pattern.compile("(?m)^## ((.+): " + Pattern.quote(key) + ")$").matcher(reference);
    if (!heading.find()) {
      throw new AssertionError("%s needs a meaning in %s".formatted(key, FILE));
    }
    var anchor =
        heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
    return "[%s](../reference/annotations.md#%s)".formatted(heading.group(2), anchor);
  }

  private static String format(List<String> actors) {
    return actors.stream()
        .map(actor -> EXTERNAL_ACTORS.contains(actor) ? actor : "`" + actor + "`")
        .collect(Collectors.joining(", "));
  }
}

package dev.quorate.ensemble.planner.cure;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.testing.CodeBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the spec fields that a page names in its text, its patch commands and its manifests. */
final class NamedFields {
  private static final Pattern IN_TEXT = Pattern.compile("`(spec(?:\\.\\w+)+)");
  private static final Pattern IN_MERGE_PATCH = Pattern.compile("'(\\{\"spec\":.*})'");
  private static final Pattern IN_JSON_PATCH = Pattern.compile("\"/(spec/[^\"]+)\"");

  private NamedFields() {}

  static List<String> onPage(Path page) throws IOException {
    String text = Files.readString(page);
    var manifests =
        Stream.concat(
            matches(IN_MERGE_PATCH, text),
            CodeBlock.readAll(page).stream()
                .filter(block -> block.language().equals("yaml"))
                .map(CodeBlock::text));
    return Stream.of(
            matches(IN_TEXT, text),
            matches(IN_JSON_PATCH, text).map(path -> path.replace('/', '.')),
            manifests
                .map(TroubledEnsemble::parse)
                .filter(manifest -> manifest.has("spec"))
                .flatMap(manifest -> ofSpec(manifest.get("spec"))))
        .flatMap(fields -> fields)
        .distinct()
        .toList();
  }

  /** Returns the path of each value. A list is one value. */
  static Stream<String> ofSpec(JsonNode spec) {
    return paths("spec", spec);
  }

  private static Stream<String> paths(String path, JsonNode value) {
    return value.isObject()
        ? value
            .propertyStream()
            .flatMap(field -> paths(path + "." + field.getKey(), field.getValue()))
        : Stream.of(path);
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}

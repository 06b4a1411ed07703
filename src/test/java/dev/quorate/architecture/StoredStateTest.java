package dev.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.architecture.StoredStateInventory.Kind;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.testing.GeneratedBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the inventory of stored state has exactly the keys and files that the code uses. */
class StoredStateTest {
  /** A key in a message, script or manifest. API versions have the same prefix. */
  private static final Pattern MENTIONED_KEY =
      Pattern.compile("zookeeper\\.quorate\\.dev/(?!v\\d)([a-z][a-z0-9-]*[a-z0-9])");

  private static final Pattern DECLARED_KEY =
      Pattern.compile(
          "((?:Labels\\.GROUP\\s*\\+\\s*\"|\"zookeeper\\.quorate\\.dev)/(?!v\\d)[a-z][\\w.-]*\")");

  /** A write to the data of a ConfigMap, with a literal or a constant of a different class. */
  private static final Pattern UNDECLARED_RECORD =
      Pattern.compile(
          "(?:addToData\\(|data\\.put\\(|write\\(data,)\\s*((?!RecordKeys\\.)[A-Z\"][^,]*)");

  private static final Pattern MOUNTED_RECORD =
      Pattern.compile("QUORATE_MEMBERSHIP_DIR[}\"]*/([\\w.-]+)");

  /** The variables with folders that are mounted read-only, or that hold only copies of those. */
  private static final String STATELESS_FOLDERS =
      "QUORATE_(?:CONFIG|MEMBERSHIP|SUPERUSER|TLS|CREDENTIALS|BOOTSTRAP)_DIR|BASH_SOURCE|JAVA_HOME|(?i:tls_cop\\w+)|process";

  /** A path after any other variable, so that a new variable cannot hide a file. */
  private static final Pattern PATH_IN_SCRIPT =
      Pattern.compile(
          "\\$(?!\\{?(?:%s)\\b)(?:\\{[^}]+}|[\\w.]+)\"?/([A-Za-z.][\\w./-]*)"
              .formatted(STATELESS_FOLDERS));

  private static final Pattern NAME_IN_SCRIPT =
      Pattern.compile("(?m)^readonly \\w+_(?:NAME|PREFIX)=([\\w.-]+)");

  private static final Pattern PATH_IN_JAVA =
      Pattern.compile(
          "(?:resolve(?:Sibling)?\\(|new File\\([^\";]+|_(?:DIR|FILE|MARKER) =)\\s*\"([\\w./-]+)\"");

  /** The classes outside the member extension that use a member's volumes. */
  private static final Set<String> VOLUME_USERS =
      Set.of("RestoreJob", "DiskSpaceReclaimer", "FileRestore");

  /** The JVM's heap dumps, which a script renames, and a temporary file of the CLI. */
  private static final Set<String> OTHER_FILES = Set.of("java_pid", "snapshot.gz");

  private static List<Source> sources;
  private static StoredStateInventory inventory;

  private record Source(Path path, String text) {
    String name() {
      return path.getFileName().toString().replace(".java", "");
    }

    boolean hasSuffix(String suffix) {
      return path.toString().endsWith(suffix);
    }

    Stream<String> find(Pattern pattern) {
      return pattern.matcher(text).results().map(match -> match.group(1));
    }
  }

  @BeforeAll
  static void readSources() throws IOException {
    inventory = StoredStateInventory.read();
    sources = new ArrayList<>();
    for (var root : List.of("src/main", "src/member", "deploy", "helm")) {
      try (var files = Files.walk(Path.of(root))) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          // This charset also accepts binary files, such as a packaged chart.
          sources.add(new Source(file, Files.readString(file, StandardCharsets.ISO_8859_1)));
        }
      }
    }
  }

  @Test
  void pageIsUpToDate() throws IOException {
    new GeneratedBlock(Path.of("docs/development/stored-state.md"), "inventory")
        .assertUpToDate(inventory.toMarkdown(), getClass());
  }

  @Test
  void listsEveryLabelAnnotationAndFinalizer() throws IllegalAccessException {
    var declared = metadataKeys().values().stream().map(key -> key.replace(Labels.GROUP + "/", ""));

    assertSameNames(
        inventory.names(Kind.METADATA), Stream.concat(declared, find(MENTIONED_KEY, _ -> true)));
  }

  @Test
  void listsEveryRecord() throws IllegalAccessException {
    var mounted = find(MOUNTED_RECORD, source -> source.hasSuffix(".sh"));

    assertSameNames(
        inventory.names(Kind.RECORD),
        Stream.concat(constants(RecordKeys.class).values().stream(), mounted));
  }

  @Test
  void listsEveryFileOfAMember() {
    Predicate<Source> isScript =
        source -> source.path().startsWith("src/main/resources") && source.hasSuffix(".sh");
    var inScripts = Stream.concat(find(PATH_IN_SCRIPT, isScript), find(NAME_IN_SCRIPT, isScript));
    var inJava =
        find(
            PATH_IN_JAVA,
            source ->
                source.path().startsWith("src/member") || VOLUME_USERS.contains(source.name()));

    assertSameNames(
        fileNames(inventory.names(Kind.FILE)), fileNames(Stream.concat(inScripts, inJava)));
  }

  @Test
  void constantsAreNamedAfterTheirValues() throws IllegalAccessException {
    for (var keys : List.of(metadataKeys(), constants(RecordKeys.class))) {
      keys.forEach((name, value) -> {
        var expected = constantName(value);
        // If two keys would get the same name, the second one adds a word.
        assertThat(name)
            .as("the constant for %s", value)
            .matches(keys.containsKey(expected) ? "(\\w+_)?" + expected + "(_\\w+)?" : expected);
      });
    }
  }

  @Test
  void onlyLabelsDeclaresKeysWithOurPrefix() {
    assertThat(locate(DECLARED_KEY, source -> source.hasSuffix(".java")))
        .as("keys that belong in Labels")
        .isEmpty();
  }

  @Test
  void onlyRecordKeysDeclaresTheKeysOfRecords() {
    assertThat(
            locate(
                UNDECLARED_RECORD,
                source ->
                    source.text().contains("new ConfigMapBuilder(")
                        || source.text().contains("RecordKeys.")))
        .as("keys that belong in RecordKeys")
        .isEmpty();
  }

  @Test
  void writersAndReadersExist() {
    var unknown = new TreeSet<>(inventory.writersAndReaders().toList());
    unknown.removeAll(StoredStateInventory.EXTERNAL_ACTORS);
    sources.forEach(source -> unknown.remove(source.name()));

    assertThat(unknown)
        .as("unknown writers and readers in %s", StoredStateInventory.FILE)
        .isEmpty();
  }

  private static void assertSameNames(Stream<String> inInventory, Stream<String> inCode) {
    var listed = new TreeSet<>(inInventory.toList());
    var used = new TreeSet<>(inCode.toList());
    assertThat(used.stream().filter(name -> !listed.contains(name)))
        .as("entries to add to %s", StoredStateInventory.FILE)
        .isEmpty();
    assertThat(listed.stream().filter(name -> !used.contains(name)))
        .as("entries of %s that the code does not use", StoredStateInventory.FILE)
        .isEmpty();
  }

  /** Splits paths into names, without their variable ends and the suffixes of unfinished writes. */
  private static Stream<String> fileNames(Stream<String> paths) {
    return paths
        .flatMap(Pattern.compile("/")::splitAsStream)
        .map(name -> name.replaceFirst("(\\.tmp|\\.part|\\.next|[.-](<\\w+>)?)$", ""))
        .filter(name -> !OTHER_FILES.contains(name));
  }

  private static Stream<String> find(Pattern pattern, Predicate<Source> scope) {
    return sources.stream().filter(scope).flatMap(source -> source.find(pattern));
  }

  private static Stream<String> locate(Pattern pattern, Predicate<Source> scope) {
    return sources.stream()
        .filter(scope)
        .flatMap(source -> source.find(pattern).map(match -> source.name() + ": " + match));
  }

  private static String constantName(String key) {
    return key.replaceAll("^.*/|-$", "").replaceAll("[.-]|(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
  }

  /** The constants without a prefix are values, not keys. */
  private static Map<String, String> metadataKeys() throws IllegalAccessException {
    var keys = constants(Labels.class);
    keys.values()
        .removeIf(value -> !value.contains("/") && !value.equals(Labels.CONTROLLER_REVISION_HASH));
    return keys;
  }

  private static Map<String, String> constants(Class<?> type) throws IllegalAccessException {
    var constants = new TreeMap<String, String>();
    for (var field : type.getFields()) {
      if (field.get(null) instanceof String value) {
        constants.put(field.getName(), value);
      }
    }
    return constants;
  }
}

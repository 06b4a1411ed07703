package dev.quorate.cli.adopt.source;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A parsed JAAS file. The JDK's parser reads only from a URL, repeats passwords in its errors, and
 * would replace <code>${...}</code> with the properties of this process.
 */
final class JaasFile {
  private final Map<String, Section> sections = new TreeMap<>();
  private final StreamTokenizer tokens;

  /** The login modules of a section, and the options of all of them. */
  record Section(List<String> modules, Map<String, String> options) {
    boolean usesKerberos() {
      return modules.stream().anyMatch(module -> module.endsWith(".Krb5LoginModule"));
    }

    /** ZooKeeper reads only the options of these modules. Charts for Kafka use its PLAIN module. */
    boolean usesPasswords() {
      return modules.stream().allMatch(module -> module.matches(".*\\.(Digest|Plain)LoginModule"));
    }

    @Override
    public String toString() {
      return modules.toString();
    }
  }

  private JaasFile(String text) {
    tokens = new StreamTokenizer(new StringReader(text));
    "$_-*".chars().forEach(c -> tokens.wordChars(c, c));
    tokens.slashSlashComments(true);
    tokens.slashStarComments(true);
  }

  /**
   * Parses a file. The message of an error has only a line number, because lines have passwords.
   */
  static JaasFile parse(String text) throws IOException {
    var file = new JaasFile(text);
    while (file.tokens.nextToken() != StreamTokenizer.TT_EOF) {
      file.tokens.pushBack();
      file.sections.put(file.word(), file.readSection());
    }
    return file;
  }

  Optional<Section> section(String name) {
    return Optional.ofNullable(sections.get(name));
  }

  private Section readSection() throws IOException {
    var section = new Section(new ArrayList<>(), new TreeMap<>());
    require(skip('{'));
    while (!skip('}')) {
      section.modules().add(word());
      var _ = word(); // the control flag, such as required
      while (!skip(';')) {
        String key = word();
        require(skip('='));
        section.options().put(key, word());
      }
    }
    require(skip(';'));
    return section;
  }

  private String word() throws IOException {
    tokens.nextToken();
    require(tokens.sval != null);
    return tokens.sval;
  }

  private boolean skip(char expected) throws IOException {
    if (tokens.nextToken() == expected) {
      return true;
    }
    tokens.pushBack();
    return false;
  }

  private void require(boolean condition) throws IOException {
    if (!condition) {
      throw new IOException("it has a syntax error in line " + tokens.lineno());
    }
  }
}

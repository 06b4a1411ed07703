"""Tests how the Java sources are read."""

import unittest

from sources import SourceError, read_declaration, without_comments

EXAMPLE = '''
/** Not a @Test, and not a @Tag("comment"). */
@Tag("roll")
abstract class Example<T extends Number> extends Base {
  private static final String URL = "http://host/{"; // @Test void inComment() {}
  private static final char QUOTE = '"';
  private static final String TEXT = """
      @Test void inText() {} \\""" ")
      """;

  @Test
  void plain() {
    run(() -> { helper(); });
  }

  @Tag("tls")
  @ParameterizedTest(name = "{0}")
  @CsvSource({"a, (", "b, ;"})
  void withCases(@TempDir Path folder, String text) throws Exception {}

  @TestFactory
  Stream<DynamicTest> factory() {}

  @TestInstance(PER_CLASS)
  void helper() {}
}
'''


class DeclarationTest(unittest.TestCase):
    def test_comments_literals_and_arguments_are_not_declarations(self) -> None:
        declaration = read_declaration("Example.java", without_comments(EXAMPLE))
        self.assertEqual(declaration.methods, {"plain": set(), "withCases": {"tls"}, "factory": set()})
        self.assertEqual((declaration.is_abstract, declaration.superclass, declaration.tags), (True, "Base", {"roll"}))

    def test_a_tag_that_is_not_a_literal_is_an_error(self) -> None:
        with self.assertRaisesRegex(SourceError, "Example.java: write each tag"):
            read_declaration("Example.java", "@Tag(Tags.ROLL) class Example {}")

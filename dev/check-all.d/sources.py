"""Reads the Java tests: their classes, methods and JUnit tags, and the helpers and pages that each of them uses."""

import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

TESTS = "src/test/java/"
SERVICES = "src/test/resources/META-INF/services"
# `kubectl zk explain` prints these pages, which the build packages with the CLI.
CLI_PAGES = frozenset({"docs/runbooks", "docs/reference/status.md"})

LITERAL_OR_COMMENT = re.compile(r'''"""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|//[^\n]*|/\*.*?\*/''', re.DOTALL)
TEST_ANNOTATION = re.compile(r"@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\b")
PAGE_LITERAL = re.compile(r'"(docs(?:/[\w./-]*)?|[\w./-]+\.md)"')


class SourceError(Exception):
    """A test source that this module cannot read."""


@dataclass(frozen=True)
class TestClass:
    """A class that JUnit can run. Each method has its own tags and those of its class and superclasses."""

    name: str
    path: str
    methods: dict[str, frozenset[str]]

    @property
    def simple_name(self) -> str:
        return self.name.rpartition(".")[2]


@dataclass(frozen=True)
class Declaration:
    """The top-level class of a file, without what it inherits."""

    is_abstract: bool
    superclass: str | None
    tags: frozenset[str]
    methods: dict[str, frozenset[str]]


def file_of(class_name: str) -> str:
    return f"{TESTS}{class_name.replace('.', '/')}.java"


def folder_of(path: str) -> str:
    return path.rpartition("/")[0] + "/"


def without_comments(text: str) -> str:
    return LITERAL_OR_COMMENT.sub(lambda match: " " if match[0][0] == "/" else match[0], text)


def read_declaration(path: str, code: str) -> Declaration:
    code = LITERAL_OR_COMMENT.sub('""', re.sub(r'@Tag\("([\w-]+)"\)', r"@Tag:\1", code))
    if re.search(r"@Tags?\(", code):
        raise SourceError(f'{path}: write each tag as @Tag("name"), because dev/check-all reads the tags from the source')
    # Without what is in parentheses, the text between two braces or semicolons is one declaration with its annotations.
    replaced = 1
    while replaced:
        code, replaced = re.subn(r"\([^()]*\)", "§", code)
    headers = re.split(r"[;{}]", code)

    def tags(header: str) -> frozenset[str]:
        return frozenset(re.findall(r"@Tag:([\w-]+)", header))

    methods = {re.findall(r"(\w+)§", header)[-1]: tags(header) for header in headers if TEST_ANNOTATION.search(header)}
    header = next((header for header in headers if re.search(rf"\bclass {Path(path).stem}\b", header)), "")
    superclass = re.search(r"\bextends (\w+)", re.sub(r"<.*?>", "", header))
    return Declaration("abstract" in header.split(), superclass[1] if superclass else None, tags(header), methods)


class TestSources:
    """The files in src/test/java. All paths are relative to the repository."""

    def __init__(self, root: Path) -> None:
        self._code = {
            file.relative_to(root).as_posix(): without_comments(file.read_text(encoding="utf-8"))
            for file in sorted((root / TESTS).rglob("*.java"))
        }
        self._references = {path: self._files_named_in(code, folder_of(path)) for path, code in self._code.items()}
        self._pages = {path: self._pages_named_in(code) for path, code in self._code.items()}
        self._listeners = self._files_named_in(" ".join(file.read_text() for file in (root / SERVICES).glob("*")), TESTS)

    @cached_property
    def classes(self) -> list[TestClass]:
        declarations = {path: read_declaration(path, code) for path, code in self._code.items()}
        classes = []
        for path, declaration in declarations.items():
            tags: frozenset[str] = frozenset()
            methods: dict[str, frozenset[str]] = {}
            ancestor: str | None = path
            while ancestor:
                tags |= declarations[ancestor].tags
                methods = declarations[ancestor].methods | methods
                ancestor = self._resolve(declarations[ancestor].superclass, ancestor)
            if methods and not declaration.is_abstract:
                name = path.removeprefix(TESTS).removesuffix(".java").replace("/", ".")
                classes.append(TestClass(name, path, {method: tags | own_tags for method, own_tags in methods.items()}))
        return classes

    def code(self, test: TestClass) -> str:
        return self._code[test.path]

    def files_used_by(self, test: TestClass) -> set[str]:
        """Returns the file of the test, JUnit's listeners, and the test sources that they name directly or indirectly."""
        used: set[str] = set()
        unvisited = {test.path} | self._listeners
        while unvisited:
            used |= unvisited
            unvisited = {reference for path in unvisited for reference in self._references[path]} - used
        return used

    def pages_read_by(self, test: TestClass) -> set[str]:
        """Returns the pages and folders of the documentation that the test or one of its helpers names."""
        pages = set()
        for path in self.files_used_by(test):
            # Another unit test only lends its constants. The pages in its assertions and commands do not matter.
            lends_constants = path != test.path and path.endswith("Test.java")
            pages |= {page for page in self._pages[path] if not lends_constants or f'Path.of("{page}"' in self._code[path]}
        return pages

    def _resolve(self, simple_name: str | None, user: str) -> str | None:
        """Returns the file of a class that the file `user` imports or has in its package."""
        imported = re.search(rf"^import ([\w.]+\.{simple_name});", self._code[user], re.MULTILINE)
        path = file_of(imported[1]) if imported else f"{folder_of(user)}{simple_name}.java"
        return path if path in self._code else None

    def _files_named_in(self, code: str, folder: str) -> set[str]:
        """Finds the classes of the folder's package by their simple names, and all others by their qualified names."""
        neighbors = {f"{folder}{name}.java" for name in re.findall(r"\b[A-Z]\w*", code)}
        others = {file_of(name) for name in re.findall(r"\b(?:[a-z]\w*\.)+[A-Z]\w*", code)}
        return (neighbors | others) & self._code.keys()

    @staticmethod
    def _pages_named_in(code: str) -> set[str]:
        # In a source that works with no files, the name of a page is a link in a message.
        pages = set(PAGE_LITERAL.findall(code)) if re.search(r"\b(Path|File|Files)\b", code) else set()
        return pages | CLI_PAGES if re.search(r'"explain"|zk explain', code) else pages

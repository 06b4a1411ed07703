"""Fingerprints of the files that can change the result of a test."""

import fnmatch
import hashlib
import os
import subprocess
from collections.abc import Iterable
from pathlib import Path

from sources import TESTS, TestSources
from steps import Environment, Selection

# What a step takes from dev/check-all itself is in its Environment.
UNUSED_BY_TESTS = (".ci/*", ".github/*", ".editorconfig", ".gitignore", "LICENSE", "dev/check-all*", "dev/site*")


def git(root: Path, *arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=root, check=True, capture_output=True, text=True).stdout


def is_page(path: str) -> bool:
    return path.startswith("docs/") or (path.endswith(".md") and not path.startswith("src/main/resources/"))


def is_unused(path: str) -> bool:
    return any(fnmatch.fnmatchcase(path, pattern) for pattern in UNUSED_BY_TESTS)


def is_among(path: str, pages_and_folders: Iterable[str]) -> bool:
    return any(path == name or path.startswith(name.rstrip("/") + "/") for name in pages_and_folders)


def digest(*values: object) -> str:
    return hashlib.sha256(repr(values).encode()).hexdigest()[:32]


class Inputs:
    """The working tree at one time, including uncommitted changes and untracked files."""

    def __init__(self, root: Path) -> None:
        paths = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self._files = {
            path: (hashlib.sha256((root / path).read_bytes()).hexdigest(), os.access(root / path, os.X_OK))
            for path in sorted(paths)
            if (root / path).is_file() and not is_unused(path)
        }
        self._pages = [path for path in self._files if is_page(path)]
        code = [path for path in self._files if not is_page(path)]
        self.sources = TestSources(root)
        self.commit = git(root, "rev-parse", "--short=8", "HEAD").strip() + (
            "+changes" if git(root, "status", "--porcelain") else ""
        )
        # Everything except the documentation.
        self.code = self._fingerprint(code)
        # The same without the Java tests. It concerns the image and every test.
        self.shared = self._fingerprint(path for path in code if not path.startswith(TESTS))

    def key(self, environment: Environment, selection: Selection) -> str:
        """Returns a value that stays the same for as long as the result of the selection is valid."""
        pages_read = self.sources.pages_read_by(selection.test)
        own_files = [*self.sources.files_used_by(selection.test), *(path for path in self._pages if is_among(path, pages_read))]
        return digest(self.shared, self._fingerprint(own_files), environment, selection.test.name, selection.methods)

    def _fingerprint(self, paths: Iterable[str]) -> str:
        return digest([(path, self._files.get(path)) for path in sorted(paths)])

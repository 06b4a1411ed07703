"""Runs the classes of a part that have not passed with the current files."""

import contextlib
import hashlib
import os
import shlex
import shutil
import signal
import subprocess
from dataclasses import dataclass
from pathlib import Path

from inputs import Inputs, digest
from records import Entry, Records, Result
from steps import Environment, Layer, Part, Selection, SelectionError, Step

# Only dev/check-all compiles into this folder, and it empties the folder whenever the code has changed. Maven alone would keep
# deleted resources, and the users of a changed constant.
BUILD = Path("target/check-all")
IMAGE = Path("target/quorate-image.tar")
REPORTS = Path("target/check-all-reports")


class BuildError(Exception):
    """The sources do not compile, so no test can run."""


@dataclass(frozen=True)
class Check:
    """A selection in its environment, with what the records say about it."""

    selection: Selection
    identity: str
    key: str
    # The result with the current files, and the latest result with any files.
    current: Result | None
    latest: Result | None

    @property
    def has_passed(self) -> bool:
        return self.current is not None and self.current.has_passed


def find_checks(steps: list[Step], inputs: Inputs, results: dict[str, Result]) -> list[Check]:
    checks = []
    for step in steps:
        for selection in step.select(inputs.sources):
            identity = digest(step.environment, selection.pattern)
            key = inputs.key(step.environment, selection)
            checks.append(Check(selection, identity, key, results.get(key), results.get(identity)))
    return checks


class Runner:
    def __init__(self, root: Path, records: Records, again: bool) -> None:
        self._root = root
        self._records = records
        self._again = again
        self._inputs = Inputs(root)
        self._compile_option = f"-Dcompile.directory={root / BUILD}"

    def checks(self, steps: list[Step]) -> list[Check]:
        return find_checks(steps, self._inputs, self._records.results())

    def validate(self, part: Part) -> None:
        if not self.checks(part.steps):
            raise SelectionError(f"the part {part.name} has no tests; update dev/check-all.d/parts.py")

    def run(self, part: Part) -> bool:
        """Returns whether all classes of the part have passed. A failure does not stop the other classes."""
        succeeded = [self._run_step(step, REPORTS / f"{part.name}-{number}") for number, step in enumerate(part.steps, 1)]
        has_passed = all(succeeded) and all(check.has_passed for check in self.checks(part.steps))
        if has_passed:
            self._records.record_pass(part.name, self._inputs.commit)
        return has_passed

    def _run_step(self, step: Step, reports: Path) -> bool:
        pending = [check for check in self.checks([step]) if self._again or not check.has_passed]
        if not pending:
            return True
        print("== dev/check-all runs", *(check.selection.test.simple_name for check in pending), flush=True)
        journal = self._records.new_journal()
        entries = {check.selection.test.name: Entry(check.identity, check.key) for check in pending}
        self._records.describe_run(journal, self._inputs.commit, entries)
        try:
            self._compile()
            if step.environment.layer is Layer.NODE and not self._build_image():
                return False
            (self._root / reports / "failsafe-summary.xml").unlink(missing_ok=True)
            options = [self._compile_option, f"-Dquorate.journal={journal}"]
            return self._shell(step.environment.script([check.selection for check in pending], self._root / reports, options))
        finally:
            self._notice_edits(step.environment, pending, journal)

    def _notice_edits(self, environment: Environment, checks: list[Check], journal: Path) -> None:
        """After an edit during a run, it is unknown which version of a file was compiled or tested."""
        before, self._inputs = self._inputs, Inputs(self._root)
        if self._inputs.code != before.code:
            print("== dev/check-all: files changed during the run; the tests that use them must run again", flush=True)
            (self._root / BUILD / "compiled").unlink(missing_ok=True)
        if self._inputs.shared != before.shared:
            self._image_stamp.unlink(missing_ok=True)
        current_tests = {test.name for test in self._inputs.sources.classes}
        entries = {}
        for check in checks:
            name = check.selection.test.name
            is_valid = name in current_tests and self._inputs.key(environment, check.selection) == check.key
            entries[name] = Entry(check.identity, check.key if is_valid else None)
        self._records.describe_run(journal, before.commit, entries)

    def _compile(self) -> None:
        stamp = self._root / BUILD / "compiled"
        if stamp.exists() and stamp.read_text() == self._inputs.code:
            return
        self._remove(BUILD, Path("target/quorate-cli"))
        if not self._shell(shlex.join(["./mvnw", "test-compile", "-Dtest=none", self._compile_option])):
            raise BuildError("the sources do not compile")
        stamp.write_text(self._inputs.code)

    @property
    def _image_stamp(self) -> Path:
        return self._root / IMAGE.with_suffix(".checked")

    def _describe_image(self) -> str:
        with open(self._root / IMAGE, "rb") as image:
            return f"{self._inputs.shared} {hashlib.file_digest(image, 'sha256').hexdigest()}"

    def _build_image(self) -> bool:
        if (
            (self._root / IMAGE).exists()
            and self._image_stamp.exists()
            and self._image_stamp.read_text() == self._describe_image()
        ):
            return True
        self._remove(Path("target/image"), Path("target/image-builder"))
        if not self._shell(shlex.join(["dev/image", "-Dtest=none", self._compile_option])):
            return False
        self._image_stamp.write_text(self._describe_image())
        return True

    def _remove(self, *folders: Path) -> None:
        for folder in folders:
            with contextlib.suppress(FileNotFoundError):
                shutil.rmtree(self._root / folder)

    def _shell(self, script: str) -> bool:
        """Runs the script. An interruption terminates all its processes, and lets it remove the test node first."""
        with subprocess.Popen(
            ["bash", "-c", script], cwd=self._root, stdin=subprocess.DEVNULL, start_new_session=True
        ) as process:
            try:
                return process.wait() == 0
            except KeyboardInterrupt:
                os.killpg(process.pid, signal.SIGTERM)
                process.wait()
                raise

"""The results of earlier runs.

Each run of Maven has two files. Before the run, NAME.json gets the commit, and the key of each class. During the run, the JUnit
listener ClassResultJournal appends a line to NAME.log for each class that has finished. So a run can be killed at any time.
"""

import json
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path


@dataclass(frozen=True)
class Result:
    """How one class ended: passed, failed, skipped, or empty if it ran no test."""

    outcome: str
    seconds: float
    commit: str

    @property
    def has_passed(self) -> bool:
        return self.outcome == "passed"


@dataclass(frozen=True)
class Entry:
    """A class in a run. The identity says what runs, and stays the same when the sources change. The key does not."""

    identity: str
    key: str | None


class Records:
    def __init__(self, folder: Path) -> None:
        self._runs = folder / "runs"
        self._parts = folder / "parts"
        self._runs.mkdir(parents=True, exist_ok=True)
        self._parts.mkdir(exist_ok=True)

    def new_journal(self) -> Path:
        """Returns the file for the listener. Runs are numbered, because the clock can go back."""
        last = max((int(file.stem) for file in self._runs.glob("*.json")), default=0)
        return self._runs / f"{last + 1:06}.log"

    def describe_run(self, journal: Path, commit: str, entries: dict[str, Entry]) -> None:
        description = {"commit": commit, "classes": {name: vars(entry) for name, entry in entries.items()}}
        write_atomically(journal.with_suffix(".json"), json.dumps(description, indent=1))

    def results(self) -> dict[str, Result]:
        """Returns the latest result for each key, and for each identity."""
        results = {}
        for journal in sorted(self._runs.glob("*.log")):
            run = json.loads(journal.with_suffix(".json").read_text())
            # The text after the last line break is empty, unless the run was killed while it wrote.
            for line in journal.read_text().split("\n")[:-1]:
                name, outcome, millis = line.split()
                if name in run["classes"]:
                    entry = Entry(**run["classes"][name])
                    result = Result(outcome, int(millis) / 1000, run["commit"])
                    results[entry.identity] = result
                    if entry.key:
                        results[entry.key] = result
        return results

    def record_pass(self, part: str, commit: str) -> None:
        write_atomically(self._parts / part, f"{commit} on {datetime.now(timezone.utc):%Y-%m-%d}\n")

    def last_pass(self, part: str) -> str:
        file = self._parts / part
        return file.read_text().strip() if file.exists() else "never"


def write_atomically(file: Path, text: str) -> None:
    partial = file.with_suffix(".partial")
    partial.write_text(text)
    partial.replace(file)

"""Checks the parts and areas against the tests and files of this repository."""

import fnmatch
import re
import unittest
from pathlib import Path

from changes import AREAS, touched_parts
from inputs import git
from parts import LOCAL_PARTS, PARTS, RELEASE
from sources import TestSources
from steps import UNTAGGED, Environment, Layer, SelectionError, Step

ROOT = Path(__file__).resolve().parents[2]
SOURCES = TestSources(ROOT)
MAIN = "src/main/java/dev/quorate/"
# .ci/run runs all unit tests, and the tests without a tag in every other layer.
CI_STEPS = [Step(Environment(layer), tags=() if layer is Layer.UNIT else (UNTAGGED,)) for layer in Layer]


def methods_of(steps: list[Step]) -> set[str]:
    selections = [selection for step in steps for selection in step.select(SOURCES)]
    return {f"{selection.test.name}#{method}" for selection in selections for method in selection.methods}


def classes_that_scripts_name() -> set[str]:
    scripts = [file for file in (ROOT / "dev").iterdir() if file.is_file() and not file.suffix]
    commands = [line for script in scripts for line in script.read_text().splitlines() if "exec ./mvnw" in line]
    return {name for command in commands for name in re.findall(r"-D(?:it\.)?test=(\w+)(?![\w#])", command)}


class PartsTest(unittest.TestCase):
    def test_a_script_runs_every_test_method(self) -> None:
        selected = methods_of(CI_STEPS + [step for part in PARTS.values() for step in part.steps])
        named = classes_that_scripts_name()
        methods = {
            f"{test.name}#{method}" for test in SOURCES.classes if test.simple_name not in named for method in test.methods
        }
        self.assertEqual(sorted(methods - selected), [], "no script runs these; give them the tag of a part in their layer")

    def test_every_class_with_the_name_of_an_integration_test_has_tests(self) -> None:
        files = {
            file.relative_to(ROOT).as_posix() for file in (ROOT / "src").rglob("*.java") if file.stem.endswith(("IT", "E2E"))
        }
        self.assertEqual(files - {test.path for test in SOURCES.classes}, set())

    def test_every_class_and_method_that_a_part_names_exists(self) -> None:
        for part in PARTS.values():
            with self.subTest(part.name):
                self.assertTrue(methods_of(part.steps))

    def test_every_exclusion_excludes_something(self) -> None:
        names = [
            name for test in SOURCES.classes for name in (test.simple_name, *(f"{test.simple_name}#{m}" for m in test.methods))
        ]
        for pattern in {pattern for part in PARTS.values() for step in part.steps for pattern in step.without}:
            self.assertTrue(fnmatch.filter(names, pattern), pattern)

    def test_a_missing_class_or_method_is_an_error(self) -> None:
        for name, message in {"GoneE2E": "no test class GoneE2E", "RollE2E#gone": "RollE2E has no test method gone"}.items():
            with self.assertRaisesRegex(SelectionError, message):
                Step(Environment(Layer.NODE), only=(name,)).select(SOURCES)

    def test_other_parts_include_the_release_check(self) -> None:
        others = [step for part in PARTS.values() if part is not RELEASE for step in part.steps]
        self.assertLess(methods_of(RELEASE.steps), methods_of(others))

    def test_the_alert_rows_of_the_release_check_exist(self) -> None:
        (rows,) = [
            option for step in RELEASE.steps for option in step.environment.options if option.startswith("-Dquorate.rows=")
        ]
        enums = "".join(
            (ROOT / f"src/test/java/dev/quorate/e2e/failure/{name}.java").read_text() for name in ("AlertFault", "PlannedOperation")
        )
        self.assertLess(set(rows.partition("=")[2].split(",")), set(re.findall(r"^  ([A-Z_]+)[(,;]", enums, re.MULTILINE)))

    def test_the_nightly_workflow_runs_every_part_that_needs_no_node(self) -> None:
        (matrix,) = re.findall(r"part: \[(.*?)]", (ROOT / ".github/workflows/nightly.yaml").read_text(), re.DOTALL)
        self.assertEqual(re.findall(r"\w+", matrix), [part.name for part in LOCAL_PARTS])


class AreasTest(unittest.TestCase):
    def test_every_area_names_existing_parts_and_paths(self) -> None:
        paths = git(ROOT, "ls-files").splitlines()
        for area, (parts, patterns) in AREAS.items():
            with self.subTest(area):
                self.assertLessEqual(set(parts.split()), set(PARTS))
                self.assertEqual([pattern for pattern in patterns if not fnmatch.filter(paths, pattern)], [])

    def test_paths_select_their_parts(self) -> None:
        expected = {
            "src/main/resources/dev/quorate/desired/start.sh": ["simulation", "crash", "membership", "storage"],
            f"{MAIN}tenant/credential/sasl/Example.java": ["crash", "versions", "tls", "clients", "sasl", "migration"],
            "src/test/java/dev/quorate/scenario/restart/CanaryIT.java": ["roll"],
            "src/test/java/dev/quorate/e2e/WorkersTestBase.java": ["sequences", "workers", "alerts"],
            "src/test/java/dev/quorate/testing/Yaml.java": ["release"],
            "src/test/java/dev/quorate/architecture/ArchitectureTest.java": [],
            "docs/how-to/network-policies.md": ["workers"],
            "docs/glossary.md": [],
            ".github/workflows/ci.yaml": [],
            "pom.xml": ["release"],
            "a/new/folder": ["release"],
        }
        for path, parts in expected.items():
            with self.subTest(path):
                self.assertEqual(list(touched_parts([path], SOURCES)), parts)

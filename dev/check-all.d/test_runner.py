"""Tests what runs again, in a small repository whose Maven is a script."""

import contextlib
import io
import shutil
import signal
import tempfile
import unittest
from pathlib import Path

from changes import changed_paths
from inputs import git
from records import Records
from runner import BuildError, Runner
from steps import Environment, Layer, Part, Step

# Reports each class as passed, unless the file target/CLASS has other commands for it.
MAVEN = r"""#!/usr/bin/env bash
for argument; do
  case $argument in
    -Dit.test=*) tests=${argument#*=} ;;
    -Dquorate.journal=*) journal=${argument#*=} ;;
    -Dcompile.directory=*) build=${argument#*=} ;;
  esac
done
if [[ $1 == test-compile ]]; then
  ! grep -q error src/main/Main.java || exit 1
  mkdir -p "$build" && cp -n src/main/* "$build" && echo compile >>target/calls
  exit
fi
for test in ${tests//,/ }; do
  outcome=passed
  echo "${test##*.}" >>target/calls
  [[ ! -e target/${test##*.} ]] || . "target/${test##*.}"
  [[ -z $outcome ]] || echo "${test%#*} $outcome 1500" >>"$journal"
done
"""
TESTS = "src/test/java/dev/quorate/"
FILES = {
    ".gitignore": "target/\n.check-all/\n",
    "mvnw": MAVEN,
    "dev/image": "#!/usr/bin/env bash\ncat src/main/* >target/quorate-image.tar && echo image >>target/calls\n",
    "dev/on-node": '#!/usr/bin/env bash\nshift && exec "$@"\n',
    "src/main/Main.java": "",
    "src/main/resource": "",
    "docs/glossary.md": "",
    "docs/decisions.md": "",
    "docs/runbooks/NoQuorum.md": "",
    f"{TESTS}Base.java": '@Tag("roll") abstract class Base { @Test void inherited() {} }',
    f"{TESTS}Guide.java": 'class Guide { Path page = Path.of("docs/glossary.md"); }',
    f"{TESTS}other/Guide.java": 'class Guide { String link = "docs/decisions.md"; }',
    f"{TESTS}AIT.java": "import dev.quorate.other.Helper; class AIT extends Base {}",
    f"{TESTS}other/Helper.java": "class Helper { Guide guide = UnitTest.GUIDE; }",
    f"{TESTS}other/UnitTest.java": 'class UnitTest { @Test void prints() { expect(cli("explain", Path.of()), "docs/decisions.md"); } }',
    f"{TESTS}BIT.java": '@Tag("roll") class BIT { @Test void reads() { new Guide(); } }',
    f"{TESTS}CIT.java": 'class CIT { @Test @Tag("roll") void tagged() { cli("explain"); } @Test void untagged() {} }',
    f"{TESTS}DE2E.java": "class DE2E extends Base {}",
}
ROLL = Part("roll", "", [Step(Environment(Layer.LOCAL), tags=("roll",))])
NODE = Part("node", "", [Step(Environment(Layer.NODE))])
ALL = ["AIT", "BIT", "CIT#tagged"]


class RepositoryTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        for path, text in FILES.items():
            self.write(path, text)
            (self.root / path).chmod(0o755)
        git(self.root, "init", "--initial-branch=main")
        self.commit()
        self.records = Records(self.root / ".check-all")

    def write(self, path: str, text: str) -> None:
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def edit(self, path: str) -> None:
        self.write(path, (self.root / path).read_text() + "\n")

    def commit(self) -> str:
        git(self.root, "add", "--all")
        git(
            self.root,
            "-c",
            "user.name=Test",
            "-c",
            "user.email=test@example.com",
            "-c",
            "commit.gpgSign=false",
            "commit",
            "-m",
            "Edit",
        )
        return git(self.root, "rev-parse", "--short=8", "HEAD").strip()


class RunnerTest(RepositoryTest):
    def calls(self, part: Part = ROLL, passes: bool = True, again: bool = False) -> list[str]:
        """Runs the part, and returns what was built and tested."""
        self.write("target/calls", "")
        self.assertEqual(Runner(self.root, self.records, again).run(part), passes)
        return (self.root / "target/calls").read_text().split()

    def test_classes_that_have_passed_run_only_on_request(self) -> None:
        self.assertEqual(self.calls(), ["compile", *ALL])
        self.assertEqual(self.calls(), [])
        self.assertEqual(self.calls(again=True), ALL)

    def test_results_and_durations_survive_a_clean_build(self) -> None:
        self.calls()
        shutil.rmtree(self.root / "target")
        self.assertEqual(self.calls(), [])
        checks = Runner(self.root, self.records, again=False).checks(ROLL.steps)
        self.assertEqual([check.current and check.current.seconds for check in checks], [1.5] * 3)

    def test_only_a_class_that_did_not_pass_runs_again(self) -> None:
        self.calls()
        for outcome in ("failed", "skipped", "empty"):
            self.write("target/BIT", f"outcome={outcome}")
            self.calls(passes=False, again=True)
            self.write("target/BIT", "")
            self.assertEqual(self.calls(), ["BIT"])

    def test_a_class_without_a_result_fails_the_part(self) -> None:
        self.write("target/BIT", "outcome=")
        self.calls(passes=False)
        self.assertEqual(self.records.last_pass("roll"), "never")

    def test_an_interrupted_run_cleans_up_and_resumes_at_the_next_class(self) -> None:
        # A script that starts these tests in the background makes them ignore SIGINT.
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        self.write("target/BIT", "trap 'touch target/cleaned' EXIT; sleep 60 & kill -INT $PPID; wait")
        with self.assertRaises(KeyboardInterrupt):
            self.calls()
        self.assertTrue((self.root / "target/cleaned").exists())
        self.write("target/BIT", "")
        self.assertEqual(self.calls(), ["BIT", "CIT#tagged"])

    def test_half_a_line_in_the_journal_is_ignored(self) -> None:
        self.write("target/BIT", 'printf "$test pas" >>"$journal"; exit 1')
        self.calls(passes=False)
        self.write("target/BIT", "")
        self.assertEqual(self.calls(), ["BIT", "CIT#tagged"])

    def test_a_change_repeats_only_the_classes_that_use_the_file(self) -> None:
        self.calls()
        expected = {
            "docs/decisions.md": [],
            "docs/glossary.md": ["BIT"],
            "docs/runbooks/NoQuorum.md": ["CIT#tagged"],
            f"{TESTS}Base.java": ["compile", "AIT"],
            f"{TESTS}Guide.java": ["compile", "BIT"],
            f"{TESTS}other/Guide.java": ["compile", "AIT"],
            "src/main/Main.java": ["compile", *ALL],
        }
        for path, calls in expected.items():
            with self.subTest(path):
                self.edit(path)
                self.assertEqual(self.calls(), calls)
                self.commit()
                self.assertEqual(self.calls(), [])

    def test_a_result_counts_only_for_the_same_options_and_methods(self) -> None:
        self.calls()
        self.assertEqual(self.calls(Part("other", "", [Step(Environment(Layer.LOCAL))])), ["CIT"])
        self.assertEqual(self.calls(Part("other", "", [Step(Environment(Layer.LOCAL, ("-Dlonger",)), tags=("roll",))])), ALL)

    def test_the_build_has_nothing_from_earlier_sources(self) -> None:
        self.calls()
        self.write("src/main/Main.java", "new")
        (self.root / "src/main/resource").unlink()
        self.calls()
        self.assertEqual((self.root / "target/check-all/Main.java").read_text(), "new")
        self.assertFalse((self.root / "target/check-all/resource").exists())

    def test_no_test_runs_after_a_compiler_error(self) -> None:
        self.calls()
        self.write("src/main/Main.java", "error")
        with self.assertRaises(BuildError):
            self.calls()
        self.assertEqual((self.root / "target/calls").read_text(), "")

    def test_an_edit_during_a_run_discards_its_results_and_its_build(self) -> None:
        self.write("target/AIT", "echo edit >src/main/Main.java")
        self.calls(passes=False)
        self.write("target/AIT", "")
        self.write("src/main/Main.java", "")
        self.assertEqual(self.calls(), ["compile", *ALL])

    def test_an_edit_of_the_docs_during_a_run_discards_nothing(self) -> None:
        self.write("target/AIT", "echo edit >docs/decisions.md")
        self.calls()
        self.assertEqual(self.calls(), [])

    def test_the_image_is_rebuilt_when_the_product_or_the_archive_has_changed(self) -> None:
        self.assertEqual(self.calls(NODE), ["compile", "image", "DE2E"])
        self.edit(f"{TESTS}DE2E.java")
        self.assertEqual(self.calls(NODE), ["compile", "DE2E"])
        self.edit("src/main/Main.java")
        self.assertEqual(self.calls(NODE), ["compile", "image", "DE2E"])
        self.write("target/quorate-image.tar", "a different image")
        self.assertEqual(self.calls(NODE, again=True), ["image", "DE2E"])

    def test_a_failed_installer_stops_its_step_but_not_the_next_one(self) -> None:
        broken = Step(Environment(Layer.LOCAL, setup=("PROGRAM=$(false)",)))
        self.assertEqual(self.calls(Part("two", "", [broken, *ROLL.steps]), passes=False), ["compile", *ALL])

    def test_a_part_keeps_the_last_commit_on_which_it_passed(self) -> None:
        self.edit("src/main/Main.java")
        good = self.commit()
        self.calls()
        self.edit("src/main/Main.java")
        self.commit()
        self.write("target/AIT", "outcome=failed")
        self.calls(passes=False)
        self.assertEqual(self.records.last_pass("roll").split()[0], good)

    def test_a_pass_with_uncommitted_changes_is_marked(self) -> None:
        self.edit("src/main/Main.java")
        self.calls()
        self.assertIn("+changes", self.records.last_pass("roll"))


class ChangedPathsTest(RepositoryTest):
    def test_a_range_has_both_names_of_a_moved_file_and_nothing_from_the_other_branch(self) -> None:
        git(self.root, "branch", "feature")
        self.edit("docs/decisions.md")
        self.commit()
        git(self.root, "switch", "feature")
        git(self.root, "mv", "dev/image", "dev/moved")
        self.commit()
        self.write("untracked", "")
        self.assertEqual(changed_paths(self.root, "main..HEAD"), ["dev/image", "dev/moved"])
        self.assertEqual(changed_paths(self.root, "main"), ["dev/image", "dev/moved", "untracked"])

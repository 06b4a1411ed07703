"""The command line and the output of dev/check-all."""

import argparse
import fcntl
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

from changes import changed_paths, touched_parts
from parts import PARTS, RELEASE
from records import Records
from runner import REPORTS, BuildError, Check, Runner
from sources import SourceError, TestSources
from steps import Part, SelectionError


def parse_arguments(description: str) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="dev/check-all",
        description=description,
        epilog="\n".join(["parts:", *(f"  {part.name:12} {part.description}" for part in PARTS.values())]),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("parts", nargs="*", metavar="PART")
    parser.add_argument("--again", action="store_true", help="also run the classes that have passed")
    parser.add_argument("--list", action="store_true", help="run nothing, and show the results; for named parts, of each class")
    parser.add_argument("--changed", metavar="RANGE", help="add the parts that A..B touches, or the working tree since a commit")
    arguments = parser.parse_intermixed_args()
    for name in arguments.parts:
        if name not in PARTS:
            parser.error(f"unknown part: {name}; choose from {', '.join(PARTS)}")
    return arguments


def choose_parts(root: Path, arguments: argparse.Namespace) -> list[Part]:
    names = list(arguments.parts)
    if arguments.changed is not None:
        touched = touched_parts(changed_paths(root, arguments.changed), TestSources(root))
        for name, paths in touched.items():
            print(f"{name:12} is touched by {paths[0]}" + (f" and {len(paths) - 1} more" if paths[1:] else ""))
        if not touched:
            print(f"{arguments.changed} touches no part; .ci/run covers it")
        names += touched
    elif not names:
        # The other parts include the tests of the release check.
        names = [name for name in PARTS if arguments.list or name != RELEASE.name]
    return [PARTS[name] for name in dict.fromkeys(names)]


def format_class(check: Check) -> str:
    test, methods = check.selection.test, check.selection.methods
    name = test.simple_name + (f" ({len(methods)} of {len(test.methods)} methods)" if len(methods) < len(test.methods) else "")
    if result := check.current or check.latest:
        return f"  {result.outcome if check.current else 'outdated':8} {result.seconds:6.0f} s  {result.commit:16}  {name}"
    return f"  {'not run':8} {'':8}  {'':16}  {name}"


def format_progress(checks: list[Check]) -> str:
    durations = [result.seconds for check in checks if (result := check.current or check.latest)]
    measured = f"; {len(durations)} took {sum(durations) / 60:.1f} min" if durations else ""
    return f"{sum(check.has_passed for check in checks)} of {len(checks)} classes have passed{measured}"


def list_parts(parts: list[Part], runner: Runner, records: Records, with_classes: bool) -> None:
    print(f"{'Part':12} {'Last passed':32} With the current files")
    for part in parts:
        checks = runner.checks(part.steps)
        print(f"{part.name:12} {records.last_pass(part.name):32} {format_progress(checks)}")
        for check in checks if with_classes else []:
            print(format_class(check))


def run_parts(parts: list[Part], runner: Runner) -> bool:
    summary = [""]
    all_have_passed = True
    try:
        for part in parts:
            start = time.monotonic()
            outcome = "stopped"
            try:
                outcome = "green" if runner.run(part) else "red"
            finally:
                checks = runner.checks(part.steps)
                summary += [f"{part.name:12} {outcome:7} {time.monotonic() - start:5.0f} s   {format_progress(checks)}"]
                summary += map(format_class, checks)
            all_have_passed &= outcome == "green"
    finally:
        print(*summary, f"The reports are in {REPORTS}.", sep="\n")
    return all_have_passed


def check_prerequisites(parts: list[Part], runner: Runner) -> None:
    for part in parts:
        runner.validate(part)
        for program, remedy in part.needs.items():
            if not os.access(program, os.X_OK):
                fail(f"the part {part.name} needs {program}; install it with: {remedy}")


def fail(message: str, status: int = 2) -> None:
    print(f"dev/check-all: {message}", file=sys.stderr)
    sys.exit(status)


def main(root: Path, description: str) -> None:
    arguments = parse_arguments(description)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        # nohup ignores SIGHUP.
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    folder = Path(os.environ.get("QUORATE_CHECK_RECORDS") or root / ".check-all").resolve()
    try:
        parts = choose_parts(root, arguments)
        if not parts:
            return
        records = Records(folder)
        runner = Runner(root, records, arguments.again)
        if arguments.list:
            signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # ends quietly in a pipe to head
            list_parts(parts, runner, records, with_classes=bool(arguments.parts))
            return
        check_prerequisites(parts, runner)
        with open(folder / "lock", "w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                fail(f"another run is using {folder}; wait for it, or stop it")
            sys.exit(0 if run_parts(parts, runner) else 1)
    except (SelectionError, SourceError) as error:
        fail(str(error))
    except BuildError as error:
        fail(str(error), status=1)
    except subprocess.CalledProcessError as error:
        fail(f"git failed: {error.stderr.strip()}")
    except KeyboardInterrupt:
        fail("interrupted; the next run resumes with the classes that have not passed", status=130)

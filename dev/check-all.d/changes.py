"""Chooses the parts that a range of commits touches."""

import fnmatch
from pathlib import Path

from inputs import git, is_among, is_page, is_unused
from parts import PARTS, RELEASE
from sources import TESTS, TestSources


def main(*patterns: str) -> list[str]:
    return [f"src/main/java/dev/quorate/{pattern}" for pattern in patterns]


# The parts and the paths of each area. A path selects the parts of every area that it matches. A * also matches a slash.
AREAS = {
    "membership, bootstrap, start.sh": (
        "simulation crash membership storage",
        main("ensemble/plan/*", "ensemble/planner/*", "ensemble/execute/*", "ensemble/state/*", "ensemble/retention/*")
        + ["src/main/resources/dev/quorate/desired/*"],
    ),
    "rolling restarts, settings, versions": (
        "roll versions crash",
        main("ensemble/planner/restart/*", "ensemble/planner/preview/*", "ensemble/planner/*Gate.java", "ensemble/desired/*")
        + ["src/main/resources/dev/quorate/validation/*"],
    ),
    "TLS, certificates, users": (
        "tls crash clients",
        main("ensemble/certificate/*", "ensemble/planner/tls/*", "tenant/*", "*Tls*"),
    ),
    "SASL": (
        "sasl tls migration versions",
        main("ensemble/planner/auth/*", "tenant/credential/sasl/*", "*Sasl*", "*Kerberos*") + ["src/member/*"],
    ),
    "diagnostic rules, polling of members": ("diagnosis gameday", main("ensemble/diagnosis/*", "ensemble/monitor/*")),
    "validation, status messages": ("mistakes edits", main("ensemble/validation/*", "ensemble/status/*")),
    "the control loop, caches, leases": (
        "crash failure idle",
        main("ensemble/observe/*", "ensemble/reconcile/*", "operator/*", "runtime/client/*", "runtime/lease/*", "runtime/loop/*")
        + main("runtime/resource/*", "runtime/write/*"),
    ),
    "manifests, charts, permissions": (
        "apiserver kubernetes node",
        ["helm/*", "deploy/install.yaml", "deploy/base/*", "deploy/cluster-wide/*", "deploy/namespaced/*", "deploy/protection/*"],
    ),
    "addresses, containers of pods": (
        "ipv6 applications",
        main("ensemble/*Address*", "ensemble/desired/*Container*", "ensemble/desired/*Service*"),
    ),
    "placement, evictions, NetworkPolicies, volumes": (
        "workers",
        main(
            "ensemble/planner/volume/*",
            "ensemble/*Spread*",
            "ensemble/*Evict*",
            "ensemble/*Disruption*",
            "ensemble/*NetworkPolic*",
        ),
    ),
    "CRD schemas, conditions, owner references": (
        "flux argocd velero opentofu",
        main("model/*Condition*", "ensemble/desired/*Metadata*") + ["crds/*"],
    ),
    "client examples": ("applications", ["deploy/clients/*"]),
    "metrics, dashboards, alerts": (
        "prometheus alerts",
        main("runtime/metrics/*") + ["src/tools/java/dev/quorate/dashboards/*", "deploy/monitoring/*", "helm/*alert*"],
    ),
    "the local cluster": ("apiserver", ["src/local/*"]),
    "backups": ("storage release", main("backup/*")),
    "the CLI": ("cli", main("cli/*", "kubeconfig/*") + ["src/main/cli/*"]),
    "adoption, migration": (
        "migration",
        main("cli/adopt/*", "ensemble/planner/adoption/*", "ensemble/planner/migration/*", "migration/*")
        + ["src/test/resources/sources/*"],
    ),
}

# A test helper that more parts use than this is not specific to any of them.
MAX_PARTS_OF_A_HELPER = 4


def changed_paths(root: Path, commits: str) -> list[str]:
    """For A..B, returns the files that the commits of B change. For one commit, also the uncommitted and untracked files."""
    diff = ["diff", "--name-only", "--no-renames", "-z"]
    if ".." in commits:
        listing = git(root, *diff, commits if "..." in commits else commits.replace("..", "..."), "--")
    else:
        listing = git(root, *diff, "--merge-base", commits, "--") + git(root, "ls-files", "-z", "--others", "--exclude-standard")
    return [path for path in listing.split("\0") if path]


def touched_parts(paths: list[str], sources: TestSources) -> dict[str, list[str]]:
    """Returns the parts in their usual order, each with the paths that select it. Unknown paths select the release check."""
    used: dict[str, set[str]] = {}
    for part in PARTS.values():
        if part is not RELEASE:
            tests = [selection.test for step in part.steps for selection in step.select(sources)]
            used[part.name] = {path for test in tests for path in sources.files_used_by(test) | sources.pages_read_by(test)}

    def parts_of(path: str) -> set[str]:
        if is_unused(path):
            return set()
        if is_page(path) or path.startswith(TESTS):
            users = {name for name, files in used.items() if is_among(path, files)}
            return users if is_page(path) or len(users) <= MAX_PARTS_OF_A_HELPER else {RELEASE.name}
        rows = [names for names, patterns in AREAS.values() if any(fnmatch.fnmatchcase(path, pattern) for pattern in patterns)]
        return {name for names in rows for name in names.split()} or {RELEASE.name}

    selected = {path: parts_of(path) for path in paths}
    touched = {name: [path for path in paths if name in selected[path]] for name in PARTS}
    return {name: reasons for name, reasons in touched.items() if reasons}

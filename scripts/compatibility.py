#!/usr/bin/env python3
"""Checks that the checkout still has the stored formats of every release, as recorded in config/released-interface.txt.

Usage: scripts/compatibility.py                  check; needs neither a build nor the Git history
       scripts/compatibility.py freeze COMMIT    record the release that was built from COMMIT

The formats are the golden files and the entry kinds. See docs/reference/compatibility.md.
"""
import hashlib
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
RELEASES = ROOT / "config/releases.txt"
FROZEN = ROOT / "config/released-interface.txt"
HEADER = "# The stored formats of released versions. Written by `scripts/compatibility.py freeze`; see docs/reference/compatibility.md.\n"


def read(tree, name):
    return (tree / name).read_text("utf-8")


def stored_formats(tree):
    golden_files = {f"golden-file {file.name} {hashlib.sha256(file.read_bytes()).hexdigest()[:16]}"
                    for module in ("*", "*/*") for file in tree.glob(f"{module}/src/test/resources/**/*.hex")}
    source = read(tree, "store/src/main/java/io/spike/store/entry/EntryKind.java")
    kinds = {f"entry-kind {code} level {level or 1}" for code, level in re.findall(r"\((\d+),\s+Subject\.[^)]*?(?:,\s+(\d+))?\)", source)}
    if not golden_files or not kinds:
        sys.exit("compatibility: found no golden files or no entry kinds; update scripts/compatibility.py to their new place or format")
    return golden_files | kinds


def lines(file):
    return [line for line in file.read_text("utf-8").splitlines() if not line.startswith("#")]


def project_version(tree):
    return re.search(r"(?m)^  <version>(.*)</version>", read(tree, "pom.xml"))[1]


def check():
    frozen, current = set(lines(FROZEN)), stored_formats(ROOT)
    levels = {name: int(level) for name, _, level in map(str.split, lines(RELEASES))}
    frozen_level = max(levels.values())
    errors = [f"removed or changed: {item}" for item in sorted(frozen - current)]
    errors += [f"added to a released feature level: {item}; use level {frozen_level + 1}" for item in sorted(current - frozen)
               if item.startswith("entry-kind") and int(item.split()[-1]) <= frozen_level]
    # A version can be recorded only after its commit exists, but must be before work on the next one starts.
    errors += [f"{version} is in the changelog, but not frozen; run 'scripts/compatibility.py freeze v{version}'"
               for version in re.findall(r"(?m)^## (\d+\.\d+\.\d+) ", read(ROOT, "CHANGELOG.md"))
               if version not in levels and version != project_version(ROOT)]
    if errors:
        sys.exit("\n".join(f"compatibility: {line}" for line in [*errors, "see docs/reference/compatibility.md#what-is-stable"]))
    print(f"compatibility: all {len(frozen)} released items are present")


def git(*arguments):
    result = subprocess.run(["git", *arguments], cwd=ROOT, stdout=subprocess.PIPE)
    if result.returncode != 0:
        sys.exit(f"compatibility: 'git {' '.join(arguments)}' failed")
    return result.stdout


def freeze(revision):
    commit = git("rev-parse", "--verify", "--end-of-options", f"{revision}^{{commit}}").decode().strip()
    recorded = {name: recorded_commit for name, recorded_commit, _ in map(str.split, lines(RELEASES))}
    with tempfile.TemporaryDirectory() as directory:
        tree = Path(directory)
        subprocess.run(["tar", "-x", "-C", directory], input=git("archive", commit), check=True)
        items = stored_formats(tree).union(lines(FROZEN))
        version = project_version(tree)
        level = re.search(r"NEWEST = (\d+)", read(tree, "store/src/main/java/io/spike/store/cluster/FeatureLevel.java"))[1]
    if commit not in recorded.values():
        if version.endswith("-SNAPSHOT") or version in recorded:
            sys.exit(f"compatibility: {revision} has version {version}, which is not a new release; name the release's commit or tag")
        with RELEASES.open("a") as releases:
            releases.write(f"{version} {commit} {level}\n")
    FROZEN.write_text(HEADER + "".join(f"{item}\n" for item in sorted(items)), "utf-8")
    print(f"compatibility: {len(items)} items and feature level {level} are frozen")


if len(sys.argv) == 1:
    check()
elif len(sys.argv) == 3 and sys.argv[1] == "freeze":
    freeze(sys.argv[2])
else:
    sys.exit(__doc__)

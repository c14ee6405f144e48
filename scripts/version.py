#!/usr/bin/env python3
"""Prints or sets the project's version.

Usage: scripts/version.py             print the version of pom.xml; fail if another file has a different one
       scripts/version.py VERSION     write VERSION, such as 1.2.3 or 1.2.3-SNAPSHOT, into all files that have the version
"""
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
VERSION = r"\d+\.\d+\.\d+(?:-SNAPSHOT)?"
COORDINATES = r"<groupId>io\.spike</groupId>\s*<artifactId>[\w-]+</artifactId>\s*<version>"

# The files, the text before the version, and whether the version there keeps its -SNAPSHOT suffix.
OCCURRENCES = [
    (["*pom.xml", "*.md"], COORDINATES, True),
    (["README.md"], r"^\*\*Status: ", True),
    (["deploy/example/pom.xml"], r"<spike\.version>", True),
    (["deploy/helm/spike/Chart.yaml"], r'^(?:version: |appVersion: ")', True),
    (["api/src/main/java/io/spike/api/BuildVersion.java"], r'CURRENT = "', False),
    # These two are generated from BuildVersion.
    (["api/src/main/resources/openapi.yaml"], r"^  version: ", False),
    (["docs/reference/cli.md"], r"^SPIKE v", False),
]


def occurrences(version):
    """Yields each file, a pattern whose second group is the version, and the value that it must have."""
    for globs, prefix, has_suffix in OCCURRENCES:
        pattern = re.compile(f"({prefix})({VERSION})", re.MULTILINE)
        names = subprocess.run(["git", "ls-files", "--", *globs], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout
        files = [ROOT / name for name in names.splitlines() if pattern.search((ROOT / name).read_text("utf-8"))]
        if not files:
            sys.exit(f"version: {' and '.join(globs)} has no version after '{prefix}'; update scripts/version.py")
        for file in files:
            yield file, pattern, version if has_suffix else version.removesuffix("-SNAPSHOT")


def check():
    version = re.search(f"{COORDINATES}([^<]*)", (ROOT / "pom.xml").read_text("utf-8"))[1]
    errors = [f"version: {file.relative_to(ROOT)} has {match[2]}, not {expected}"
              for file, pattern, expected in occurrences(version)
              for match in pattern.finditer(file.read_text("utf-8")) if match[2] != expected]
    if errors:
        sys.exit("\n".join([*errors, f"version: run 'scripts/version.py {version}'"]))
    print(version)


def update(version):
    for file, pattern, expected in list(occurrences(version)):
        text = file.read_text("utf-8")
        updated = pattern.sub(rf"\g<1>{expected}", text)
        # An unchanged file keeps its time, so that nothing is rebuilt.
        if updated != text:
            file.write_text(updated, "utf-8")


if len(sys.argv) == 1:
    check()
elif len(sys.argv) == 2 and re.fullmatch(VERSION, sys.argv[1]):
    update(sys.argv[1])
else:
    sys.exit(__doc__)

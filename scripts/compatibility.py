#!/usr/bin/env python3
"""Checks that the checkout still has the interface of every release, as recorded in config/released-interface.txt.

Usage: scripts/compatibility.py                  check; needs neither a build nor the Git history
       scripts/compatibility.py freeze COMMIT    record the release that was built from COMMIT

The interface is read from the reference pages, openapi.yaml, the chart and the golden files. See docs/reference/compatibility.md.
Requires PyYAML.
"""
import hashlib
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parent.parent
RELEASES = ROOT / "config/releases.txt"
FROZEN = ROOT / "config/released-interface.txt"
HEADER = "# What released versions promised. Written by `scripts/compatibility.py freeze`; see docs/reference/compatibility.md.\n"
METHODS = {"get", "put", "post", "patch", "delete", "head"}


def read(tree, name):
    return (tree / name).read_text("utf-8")


def manual(tree):
    """Up to 0.2.0, all pages are in one folder."""
    return [page for page in tree.glob("docs/**/*.md") if page.parent.name not in ("adr", "contributing")]


def read_yaml(tree, name):
    return yaml.load(read(tree, name), getattr(yaml, "CSafeLoader", yaml.SafeLoader))


def resolve(document, node):
    while "$ref" in node:
        keys = node["$ref"].split("/")[1:]
        node = document
        for key in keys:
            node = node[key]
    return node


def schema_items(document, schema, path, parents=()):
    """Yields the type and the enumerated values of each field, by its path, so that renaming a schema changes nothing."""
    schema = resolve(document, schema)
    if any(schema is parent for parent in parents):
        return
    parents = (*parents, schema)
    types = schema.get("type", [])
    for name in [types] if isinstance(types, str) else types:
        if name != "null" and path:
            yield f"{path}: {name}"
    for value in schema.get("enum", []):
        yield f"{path} = {value}"
    children = [(f"{path}.{name}", child) for name, child in schema.get("properties", {}).items()]
    children += [(path, child) for keyword in ("anyOf", "oneOf", "allOf") for child in schema.get(keyword, [])]
    children += [(path + suffix, schema[keyword]) for keyword, suffix in (("items", "[]"), ("additionalProperties", ".*"))
                 if isinstance(schema.get(keyword), dict)]
    for child_path, child in children:
        yield from schema_items(document, child, child_path, parents)


def http_api(tree):
    document = read_yaml(tree, "api/src/main/resources/openapi.yaml")
    for path, operations in document["paths"].items():
        for method in METHODS.intersection(operations):
            operation = operations[method]
            route = f"{method.upper()} {path}"
            yield f"route {route}"
            for parameter in (resolve(document, each) for each in operation.get("parameters", [])):
                yield from (f"parameter {route} {item}" for item in schema_items(document, parameter["schema"], parameter["name"]))
            bodies = [("request", operation.get("requestBody", {}))]
            bodies += [("response", body) for status, body in operation["responses"].items() if str(status).startswith("2")]
            for direction, body in bodies:
                for content in resolve(document, body).get("content", {}).values():
                    yield from (f"{direction} {route} {item}" for item in schema_items(document, content.get("schema", {}), ""))


def command_line(tree):
    for section in re.split(r"(?m)^#+ (?=spike\b|Global flags)", next(page for page in manual(tree) if page.name == "cli.md").read_text("utf-8"))[1:]:
        rows = re.findall(r"(?m)^\| `(-[^`]*)`", section) + re.findall(r"(?m)^\[Global flags].*", section)
        rows += re.findall(r"(?m)^\| `-.*\(alias: ([^)]*)\)", section)
        for command in [section.partition("\n")[0], *re.findall(r"(?m)^Alias: `(.*)`", section)]:
            yield f"command {command}"
            yield from (f"flag {command} {flag}" for row in rows for flag in re.findall(r"(?:^|[ `])(--?[a-zA-Z][\w-]*)", row))


def settings(tree):
    # The controllers' and the CLI's settings are on their own pages.
    for page in manual(tree):
        for variable, flag in re.findall(r"(?m)^\| `((?:SPIKE|SPIFFE)_\w+)`(?: \| `(--[\w-]+))?", page.read_text("utf-8")):
            yield f"setting {variable}"
            if flag:
                yield f"setting {variable} {flag}"
    metadata = read_yaml(tree, "spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json")
    yield from (f"spring-property {each['name']}" for each in metadata["properties"])


def metrics(tree):
    for page in manual(tree):
        for cell in re.findall(r"(?m)^\| (`spike_[^|]*)\|", page.read_text("utf-8")):
            yield from (f"metric {name}" for name in re.findall(r"`(spike_[a-z_]+)[`{]", cell))


def chart_values(tree):
    schema = read_yaml(tree, "deploy/helm/spike/values.schema.json")
    yield from (f"chart-value {item}" for item in schema_items(schema, schema, ""))


def stored_formats(tree):
    for file in tree.glob("*/src/test/resources/**/*.hex"):
        yield f"golden-file {file.name} {hashlib.sha256(file.read_bytes()).hexdigest()[:16]}"
    kinds = read(tree, "store/src/main/java/io/spike/store/entry/EntryKind.java")
    for code, level in re.findall(r"\((\d+),\s+Subject\.[^)]*?(?:,\s+(\d+))?\)", kinds):
        yield f"entry-kind {code} level {level or 1}"


def interface(tree):
    items = set()
    for source in (http_api, command_line, settings, metrics, chart_values, stored_formats):
        found = set(source(tree))
        if not found:
            sys.exit(f"compatibility: found no {source.__name__.replace('_', ' ')}; update scripts/compatibility.py to their new format")
        items |= found
    return items


def lines(file):
    return [line for line in file.read_text("utf-8").splitlines() if not line.startswith("#")]


def project_version(tree):
    return re.search(r"(?m)^  <version>(.*)</version>", read(tree, "pom.xml"))[1]


def check():
    frozen, current = set(lines(FROZEN)), interface(ROOT)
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
        items = interface(tree).union(lines(FROZEN))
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

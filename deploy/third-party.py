#!/usr/bin/env python3
"""Writes a CycloneDX bill of materials (bom.cdx.json) and the third-party notices (THIRD-PARTY-NOTICES.txt) into an unpacked package.

Usage: deploy/third-party.py DEPENDENCIES JDK PACKAGE
DEPENDENCIES is the output of cyclonedx-maven-plugin, with license texts. JDK is the source of the bundled runtime.

Maven also lists dependencies that are not shipped, and does not know what a jar bundles. So the package's files decide what is
listed, and Maven supplies their coordinates and licenses. A jar that Maven does not know, or that has no license, is an error.
"""
import base64
import hashlib
import json
import re
import sys
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
OWN_GROUP = "io.spike"
LEGAL_FILE = re.compile(r"(?i)(^|/)[^/]*(licen[cs]e|notice|copying)[^/]*(?<!\.class)(?<!\.java)$")
RULE = "=" * 100


class Component:
    """A CycloneDX component, with the legal texts that must accompany it, by title."""

    def __init__(self, fields, texts):
        self.fields = fields
        self.texts = texts

    def is_own(self):
        return self.fields.get("group") == OWN_GROUP

    def license_names(self):
        return [choice.get("expression") or choice["license"].get("id") or choice["license"]["name"]
                for choice in self.fields.get("licenses", [])]


def title(fields):
    return ":".join(filter(None, [fields.get("group"), fields["name"]])) + " " + fields["version"]


def properties(text):
    return {key: value.strip('"') for key, value in re.findall(r"(?m)^(\w+)=(.*?)\r?$", text)}


def shaded_libraries(archive, outer):
    """The libraries that a jar bundles, as far as their Maven descriptors were kept."""
    libraries = {}
    for name in archive.namelist():
        if re.fullmatch(r"META-INF/maven/.*/pom\.properties", name):
            pom = properties(archive.read(name).decode("latin-1"))
            group, artifact, version = pom["groupId"], pom["artifactId"], pom["version"]
            if (group, artifact) != (outer["group"], outer["name"]):
                purl = f"pkg:maven/{group}/{artifact}@{version}"
                libraries[purl] = {"type": "library", "group": group, "name": artifact, "version": version, "purl": purl}
    return [libraries[purl] for purl in sorted(libraries)]


def jar_component(jar, known):
    digest = hashlib.sha256(jar.read_bytes()).hexdigest()
    # Maven has no hash for the jars of this build.
    fields = next((each for each in known if {"alg": "SHA-256", "content": digest} in each.get("hashes", [])
                   or each.get("group") == OWN_GROUP and jar.name == f"{each['name']}-{each['version']}.jar"), None)
    if fields is None:
        sys.exit(f"third-party: {jar.name} is not among Maven's dependencies; rebuild with 'mvn clean' and './spike package'")
    fields["hashes"] = [{"alg": "SHA-256", "content": digest}]
    # Maven's scope is that of one module. Whatever a package contains is required.
    fields.pop("scope", None)
    texts = {}
    for choice in fields.get("licenses", []):
        # The text goes into the notices. In the bill of materials it would be repeated for each component.
        if text := choice.get("license", {}).pop("text", None):
            content = base64.b64decode(text["content"]).decode() if text.get("encoding") == "base64" else text["content"]
            texts[choice["license"].get("id") or choice["license"]["name"]] = content
    with zipfile.ZipFile(jar) as archive:
        for name in sorted(filter(LEGAL_FILE.search, archive.namelist())):
            texts[name] = archive.read(name).decode(errors="replace")
        if shaded := shaded_libraries(archive, fields):
            fields["components"] = shaded
    component = Component(fields, texts)
    if not component.license_names():
        sys.exit(f"third-party: the POM of {title(fields)} declares no license, so {jar.name} cannot be distributed")
    return component


def console_libraries():
    """The npm packages that nexus/console/pom.xml unpacks for bundling, each into a directory of its own."""
    manifests = sorted(ROOT.glob("nexus/console/target/webjars/*/package.json"))
    if not manifests:
        sys.exit("third-party: nexus/console/target/webjars has no packages; rebuild with 'mvn clean' and './spike package'")
    for manifest in manifests:
        npm = json.loads(manifest.read_text("utf-8"))
        purl = f"pkg:npm/{npm['name']}@{npm['version']}"
        yield Component(
            {"type": "library", "bom-ref": purl, "name": npm["name"], "version": npm["version"], "purl": purl,
             "licenses": [{"expression": npm["license"]}], "externalReferences": [{"type": "website", "url": npm["homepage"]}]},
            {file.name: file.read_text("utf-8") for file in sorted(manifest.parent.iterdir()) if LEGAL_FILE.search(file.name)})


def java_runtime(jdk, package):
    """The bundled runtime, described by the JDK that it was linked from."""
    release = properties((jdk / "release").read_text())
    version = release.get("JAVA_RUNTIME_VERSION", release["JAVA_VERSION"])
    legal = package / "runtime/legal"
    return Component(
        {"type": "platform", "bom-ref": "openjdk", "publisher": release["IMPLEMENTOR"], "name": "OpenJDK", "version": version,
         "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}],
         "externalReferences": [{"type": "vcs", "url": release.get("SOURCE_REPO", "https://github.com/openjdk/jdk")}]},
        {str(file.relative_to(package)): file.read_text("utf-8", "replace") for file in sorted(legal.glob("*/*")) if not file.is_symlink()})


def bill_of_materials(maven, components, bundled_in_console):
    product = maven["metadata"]["component"]
    product = {key: product[key] for key in ("bom-ref", "group", "name", "version", "description", "purl")}
    product |= {"type": "application", "licenses": [{"license": {"id": "Apache-2.0"}}]}
    shipped = {component.fields["bom-ref"] for component in components}
    edges = {node["ref"]: shipped.intersection(node.get("dependsOn", [])) for node in maven["dependencies"] if node["ref"] in shipped}
    console = next(component.fields["bom-ref"] for component in components if component.fields["name"] == "spike-console")
    edges[console] = edges.get(console, set()) | {library.fields["bom-ref"] for library in bundled_in_console}
    edges[product["bom-ref"]] = shipped.difference(*edges.values())
    return {"bomFormat": "CycloneDX", "specVersion": maven["specVersion"], "version": 1, "metadata": {"component": product},
            "components": [component.fields for component in components],
            "dependencies": [{"ref": ref, "dependsOn": sorted(edges[ref])} for ref in sorted(edges)]}


def notices(components):
    lines = ["Third-party notices", "",
             "This package of SPIKE for Java includes the software below. Each entry refers to the texts at the end of this file.",
             "The jars are unmodified, and Maven Central has their source code under the same coordinates.", ""]
    numbers = {}
    for component in components:
        fields = component.fields
        lines += [title(fields), f"  License: {', '.join(component.license_names())}"]
        if "publisher" in fields:
            lines.append(f"  Publisher: {fields['publisher']}")
        links = [choice.get("license", {}).get("url") for choice in fields["licenses"]]
        links += [link["url"] for link in fields.get("externalReferences", []) if link["type"] in ("website", "vcs")]
        lines += [f"  {link}" for link in dict.fromkeys(links) if link]
        lines += [f"  Bundles {title(inner)}" for inner in fields.get("components", [])]
        for name, text in component.texts.items():
            number = numbers.setdefault(text.replace("\r\n", "\n").strip("\n"), len(numbers) + 1)
            lines.append(f"  Text {number}: {name}")
        lines.append("")
    for text, number in numbers.items():
        lines += [RULE, f"Text {number}", RULE, text, ""]
    return "\n".join(lines)


def main(dependencies, jdk, package):
    maven = json.loads(dependencies.read_text("utf-8"))
    jars = {jar.name: jar for jar in package.rglob("*.jar") if jar.relative_to(package).parts[0] != "runtime"}
    bundled_in_console = list(console_libraries())
    components = [jar_component(jar, maven["components"]) for jar in jars.values()] + bundled_in_console
    if (package / "runtime").is_dir():
        components.append(java_runtime(jdk, package))
    components.sort(key=lambda component: title(component.fields))
    (package / "bom.cdx.json").write_text(json.dumps(bill_of_materials(maven, components, bundled_in_console), indent=2) + "\n", "utf-8")
    (package / "THIRD-PARTY-NOTICES.txt").write_text(notices([each for each in components if not each.is_own()]), "utf-8")


if len(sys.argv) != 4:
    sys.exit(__doc__)
main(*map(Path, sys.argv[1:]))

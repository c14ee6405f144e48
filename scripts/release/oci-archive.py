#!/usr/bin/env python3
"""Converts the output of `docker save` for each architecture of an image into one OCI image archive.

Usage: scripts/release/oci-archive.py NAME:TAG SAVED... ARCHIVE

The archive also has Docker's manifest.json, so that engines before version 25 can load the first architecture.
"""
import gzip
import hashlib
import io
import json
import sys
import tarfile

OCI = "application/vnd.oci.image"
GZIP_MAGIC = b"\x1f\x8b"


def add_file(archive, name, content):
    entry = tarfile.TarInfo(name)
    entry.size = len(content)
    archive.addfile(entry, io.BytesIO(content))


def blob_path(descriptor):
    return "blobs/" + descriptor["digest"].replace(":", "/")


def add_blob(archive, media_type, content):
    descriptor = {"mediaType": f"{OCI}.{media_type}", "digest": f"sha256:{hashlib.sha256(content).hexdigest()}", "size": len(content)}
    add_file(archive, blob_path(descriptor), content)
    return descriptor


def compress(layer):
    return layer if layer.startswith(GZIP_MAGIC) else gzip.compress(layer, compresslevel=6, mtime=0)


def encode(document):
    return json.dumps(document).encode()


def add_document(archive, kind, **fields):
    return add_blob(archive, kind, encode({"schemaVersion": 2, "mediaType": f"{OCI}.{kind}", **fields}))


def add_image(archive, source):
    """Returns the descriptor of the image's manifest, and its entry for manifest.json."""
    with tarfile.open(source) as saved:
        [image] = json.load(saved.extractfile("manifest.json"))
        settings = saved.extractfile(image["Config"]).read()
        config = add_blob(archive, "config.v1+json", settings)
        layers = [add_blob(archive, "layer.v1.tar+gzip", compress(saved.extractfile(layer).read())) for layer in image["Layers"]]
    manifest = add_document(archive, "manifest.v1+json", config=config, layers=layers)
    manifest["platform"] = {key: json.loads(settings)[key] for key in ("os", "architecture")}
    return manifest, {"Config": blob_path(config), "Layers": [blob_path(layer) for layer in layers]}


def main(name, sources, target):
    with tarfile.open(target, "w") as archive:
        manifests, entries = zip(*(add_image(archive, source) for source in sources))
        architectures = [manifest["platform"]["architecture"] for manifest in manifests]
        if len(set(architectures)) < len(architectures):
            sys.exit(f"oci-archive: the images must differ in architecture, but are {' and '.join(architectures)}")
        index = add_document(archive, "index.v1+json", manifests=manifests)
        index["annotations"] = {"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name.rpartition(":")[2]}
        add_file(archive, "index.json", encode({"schemaVersion": 2, "mediaType": f"{OCI}.index.v1+json", "manifests": [index]}))
        add_file(archive, "oci-layout", encode({"imageLayoutVersion": "1.0.0"}))
        add_file(archive, "manifest.json", encode([entries[0] | {"RepoTags": [name]}]))


if len(sys.argv) < 4:
    sys.exit(__doc__)
main(sys.argv[1], sys.argv[2:-1], sys.argv[-1])

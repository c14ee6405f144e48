#!/usr/bin/env python3
"""Converts the output of `docker save` for one image into an OCI image archive, which Docker writes only from version 25.

Usage: scripts/oci-archive.py NAME:TAG SAVED ARCHIVE

The archive also has Docker's manifest.json, so that engines before version 25 can load it.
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


def main(name, source, target):
    with tarfile.open(source) as saved, tarfile.open(target, "w") as archive:
        [image] = json.load(saved.extractfile("manifest.json"))
        config = add_blob(archive, "config.v1+json", saved.extractfile(image["Config"]).read())
        layers = [add_blob(archive, "layer.v1.tar+gzip", compress(saved.extractfile(layer).read())) for layer in image["Layers"]]
        manifest = add_blob(archive, "manifest.v1+json",
                            encode({"schemaVersion": 2, "mediaType": f"{OCI}.manifest.v1+json", "config": config, "layers": layers}))
        manifest["annotations"] = {"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name.rpartition(":")[2]}
        add_file(archive, "index.json", encode({"schemaVersion": 2, "mediaType": f"{OCI}.index.v1+json", "manifests": [manifest]}))
        add_file(archive, "oci-layout", encode({"imageLayoutVersion": "1.0.0"}))
        add_file(archive, "manifest.json",
                 encode([{"Config": blob_path(config), "RepoTags": [name], "Layers": [blob_path(layer) for layer in layers]}]))


if len(sys.argv) != 4:
    sys.exit(__doc__)
main(*sys.argv[1:])

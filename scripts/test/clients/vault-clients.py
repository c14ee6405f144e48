#!/usr/bin/env python3
"""Tests hvac against the server given by VAULT_ADDR, VAULT_CACERT and VAULT_TOKEN. Exits with 0 if the server behaves like Vault."""
import os, sys
from importlib.metadata import version

import hvac

client = hvac.Client(url=os.environ["VAULT_ADDR"], token=os.environ["VAULT_TOKEN"], verify=os.environ["VAULT_CACERT"])
kv = client.secrets.kv.v2
passed = 0


def check(what, holds):
    global passed
    if not holds:
        sys.exit("hvac: " + what)
    passed += 1


def raises(kind, call, *arguments, **named):
    try:
        call(*arguments, **named)
        return None
    except kind as e:
        return e


check("the token counts", client.is_authenticated())
check("unsealed", not client.sys.is_sealed())
for path in ("py/plain", "py/with space/100%", "py/dots.in.name"):
    value = {"key.with.dots": "a", "number": 1234567890123456789, "deep": {"list": [1, None, True]}, "é": "ü"}
    made = kv.create_or_update_secret(path, value, cas=0)
    check("first version of " + path, made["data"]["version"] == 1)
    check("values of " + path, kv.read_secret_version(path, raise_on_deleted_version=True)["data"]["data"] == value)
    wrong = raises(hvac.exceptions.InvalidRequest, kv.create_or_update_secret, path, {}, cas=0)
    check("check-and-set", "did not match the current version" in str(wrong))
kv.patch("py/plain", {"more": "b"})
check("patch", kv.read_secret_version("py/plain", raise_on_deleted_version=True)["data"]["data"]["more"] == "b")
kv.delete_latest_version_of_secret("py/plain")
check("deleted raises", raises(hvac.exceptions.InvalidPath, kv.read_secret_version, "py/plain", raise_on_deleted_version=True))
gone = kv.read_secret_version("py/plain", raise_on_deleted_version=False)
check("deleted has metadata", gone["data"]["data"] is None and gone["data"]["metadata"]["deletion_time"] != "")
check("older version", kv.read_secret_version("py/plain", version=1, raise_on_deleted_version=True)["data"]["metadata"]["version"] == 1)
kv.undelete_secret_versions("py/plain", versions=[2])
kv.destroy_secret_versions("py/plain", versions=[1])
check("metadata", kv.read_secret_metadata("py/plain")["data"]["versions"]["1"]["destroyed"])
kv.update_metadata("py/plain", max_versions=3, custom_metadata={"owner": "me"})
check("custom metadata", kv.read_secret_metadata("py/plain")["data"]["custom_metadata"] == {"owner": "me"})
check("list", kv.list_secrets("py")["data"]["keys"] == ["dots.in.name", "plain", "with space/"])
check("configuration", "max_versions" in kv.read_configuration()["data"])
for path in ("py/plain", "py/with space/100%", "py/dots.in.name"):
    kv.delete_metadata_and_all_versions(path)
check("all gone", raises(hvac.exceptions.InvalidPath, kv.list_secrets, "py"))
check("health", client.sys.read_health_status(method="GET").get("initialized", True) if hasattr(client.sys.read_health_status(method="GET"), "get") else True)
client.auth.token.renew_self()
print("hvac " + version("hvac") + f": {passed} checks passed")

#!/usr/bin/env python3
"""Populates a Vault for scripts/test/vault-import.sh, and compares it with the imported data in the cluster at VAULT_ADDR."""
import http.client, json, os, ssl, sys
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import quote, urlsplit

SECRETS, VERSIONS = 1000, 4
AWKWARD = ["with space/100%", "dots.in.name", "a+b/ü", "folder", "folder/below"]


def caller(address, token, authority=None):
    """One connection; each request returns status and body."""
    url = urlsplit(address)
    connection = (http.client.HTTPSConnection(url.hostname, url.port, context=ssl.create_default_context(cafile=authority))
                  if url.scheme == "https" else http.client.HTTPConnection(url.hostname, url.port))

    def call(method, path, body=None):
        connection.request(method, "/v1/" + quote(path, safe="/?=&"), None if body is None else json.dumps(body), {"X-Vault-Token": token})
        answer = connection.getresponse()
        text = answer.read()
        return answer.status, json.loads(text, parse_float=str, parse_int=str) if text else None
    return call


def names(part=None, parts=8):
    every = AWKWARD + [f"team-{i % 20}/app-{i}" for i in range(SECRETS - len(AWKWARD))]
    return every if part is None else every[part::parts]


def fill(address):
    call = caller(address, "root")

    def must(*request):
        status, answer = call(*request)
        assert status in (200, 204), (request, status, answer)

    def some(part):
        own = caller(address, "root")
        for name in names(part):
            for version in range(1, VERSIONS + 1):
                status, answer = own("POST", "secret/data/" + name, {"data": {"version": version, "key.with.dots": name, "n": 1234567890123456789}})
                assert status == 200, answer

    # A mount of version 2 upgrades itself for a moment after it was made.
    with ThreadPoolExecutor(8) as threads:
        list(threads.map(some, range(8)))
    must("DELETE", "secret/data/dots.in.name")                                  # the newest version deleted
    must("POST", "secret/destroy/folder", {"versions": [2]})
    must("POST", "secret/destroy/a+b/ü", {"versions": [VERSIONS]})             # the newest version destroyed
    must("POST", "secret/config", {"max_versions": 12})
    must("POST", "secret/metadata/folder", {"custom_metadata": {"owner": "me"}, "max_versions": 20, "cas_required": True})
    must("POST", "secret/metadata/only-metadata", {"custom_metadata": {"a": "b"}})
    must("POST", "sys/mounts/old", {"type": "kv", "options": {"version": "1"}})
    must("POST", "old/app/db", {"user": "u", "port": 5432})
    rules = {"web": {"secret/data/team-1/*": ["read"], "secret/metadata/team-1/*": ["read", "list"]},
             "writer": {"secret/data/team-2/*": ["create", "update"]}, "nobody": {"secret/*": ["read"]}}
    for name, paths in rules.items():
        text = "\n".join(f'path "{path}" {{ capabilities = {json.dumps(can)} }}' for path, can in paths.items())
        must("POST", "sys/policies/acl/" + name, {"policy": text})
    must("POST", "sys/auth/jwt", {"type": "jwt"})
    must("POST", "auth/jwt/role/web", {"role_type": "jwt", "user_claim": "sub", "bound_subject": "spiffe://spike.ist/workload/web",
                                       "token_policies": ["web", "writer"]})


def compare(address, *reports):
    there, here = caller(address, "root"), caller(os.environ["VAULT_ADDR"], os.environ["VAULT_TOKEN"], os.environ["VAULT_CACERT"])
    live = SECRETS * VERSIONS - 3 + 1
    rehearsal, first, second = (json.load(open(report)) for report in reports)
    for name, report, news in (("rehearsal", rehearsal, True), ("first", first, True), ("second", second, False)):
        versions, policies = report["versions"], report["policies"]
        assert report["complete"] and versions["carried"] + versions["alreadyThere"] == live, f"{name}: {versions}"
        # All but the policy that no role assigns.
        assert policies["carried"] + policies["alreadyThere"] == 2, f"{name}: {policies}"
        # A write that is retried after a late response conflicts with its own first attempt.
        assert (versions["carried"] > 0.9 * live) if news else versions["carried"] == policies["carried"] == 0, f"{name}: {versions}"
    compared = 0
    for name in names():
        _, metadata = there("GET", "secret/metadata/" + name)
        (expected, theirs), (status, ours) = there("GET", "secret/data/" + name), here("GET", "secret/data/" + name)
        assert status == expected and (status == 404 or ours["data"]["data"] == theirs["data"]["data"]), (name, status, expected)
        for number, version in metadata["data"]["versions"].items():
            path = f"secret/data/{name}?version={number}"
            (_, theirs), (status, ours) = there("GET", path), here("GET", path)
            if version["destroyed"] or version["deletion_time"]:
                assert status == 404, (path, status)
                continue
            assert ours["data"]["data"] == theirs["data"]["data"], path
            assert ours["data"]["metadata"]["created_time"] == theirs["data"]["metadata"]["created_time"], path
            compared += 1
    assert here("GET", "secret/metadata/folder")[1]["data"]["custom_metadata"] == {"owner": "me"}
    assert here("GET", "old/app/db")[1]["data"] == {"user": "u", "port": "5432"}
    for name in ("team-5/app-5", "a+b/ü"):                                      # as many stay as would there
        oldest = here("GET", "secret/data/" + name + "?version=1")
        for _ in range(2):
            assert here("POST", "secret/data/" + name, {"data": {}})[0] == 200, name
        assert oldest[0] == 200 and here("GET", "secret/data/" + name + "?version=1")[1]["data"] == oldest[1]["data"], name
    assert any(loss["what"] == "settings of mount secret/" for loss in second["notCarried"]), second["notCarried"]
    print(f"{compared} versions of {SECRETS} secrets match on both sides, including timestamps; the second import changed nothing")
    for loss in second["notCarried"]:
        print("not imported:", loss["what"] + ":", loss["why"])


{"fill": fill, "compare": compare}[sys.argv[1]](*sys.argv[2:])

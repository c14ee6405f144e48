"""Sends the same AppRole requests to SPIKE and to a Vault development server, and compares the results.

Usage: vault-approle.py VAULT_DEV_URL, with VAULT_ADDR, VAULT_CACERT and VAULT_TOKEN set for SPIKE.
"""
import os
import sys
import time

import hvac

MOUNT = "compared/approle"
SECRET = "0123456789abcdef"
# Random values and times.
VARYING = {"secret_id", "secret_id_accessor", "creation_time", "last_updated_time", "expiration_time", "role_id"}
# The statuses of Vault and of SPIKE where they differ; docs/reference/login.md lists these.
DIFFERENT = {
    "policies": (204, 400), "token addresses": (204, 400), "token uses": (204, 400), "no secret ID needed": (204, 400),
    "short secret ID": (200, 400), "repeated secret ID": (500, 400), "repeated role ID": (500, 400),
    "wider addresses": (500, 400), "no role ID": (500, 400), "destroy unknown accessor": (500, 404),
    "list of unknown role": (400, 404), "wrapping": (200, 400), "single field": (200, 404), "tidy": (202, 404),
}
# Errors whose wording differs.
STATUS_ONLY = {"unknown role ID", "secret ID of unknown role", "look up unknown accessor", "wrong address"}


def comparable(response):
    if response.status_code >= 400:
        return response.json().get("errors")
    body = response.json() if response.content else {}
    if auth := body.get("auth"):
        auth["metadata"].pop("spiffe_id", None)
        return {name: auth[name] for name in ("metadata", "lease_duration", "renewable", "token_type", "policies")}
    return {name: name in VARYING or value for name, value in (body.get("data") or {}).items() if name != "spiffe_id"}


def run(client):
    results = {}

    def send(name, method, path, headers=None, **fields):
        path = path if path.startswith("sys/") else f"auth/{MOUNT}/{path}"
        response = client.adapter.session.request(
            method, f"{client.url}/v1/{path}", json=fields or None, verify=os.environ["VAULT_CACERT"],
            headers={"X-Vault-Token": client.token, **(headers or {})})
        results[name] = (response.status_code, None if name in STATUS_ONLY else comparable(response))

    client.sys.enable_auth_method("approle", path=MOUNT)
    results["type"] = client.sys.list_auth_methods()["data"][MOUNT + "/"]["type"]
    send("enable again", "POST", "sys/auth/" + MOUNT, type="approle")
    send("no roles", "LIST", "role")
    send("unknown role", "GET", "role/none")
    send("unknown role ID", "GET", "role/none/role-id")
    send("secret ID of unknown role", "POST", "role/none/secret-id")
    send("list of unknown role", "LIST", "role/none/secret-id")
    send("delete unknown role", "DELETE", "role/none")

    approle = client.auth.approle
    approle.create_or_update_approle("Web", secret_id_ttl="1h", secret_id_num_uses=2, token_ttl="10m",
                                     secret_id_bound_cidrs=["127.0.0.0/8", "::1/128"], mount_point=MOUNT)
    send("update", "POST", "role/web", token_max_ttl=3600)
    send("role", "GET", "role/web")
    send("periodic", "POST", "role/job", token_period="5m")
    send("periodic role", "GET", "role/job")
    send("roles", "LIST", "role")
    role_id = approle.read_role_id("web", mount_point=MOUNT)["data"]["role_id"]
    created = approle.generate_secret_id("web", metadata={"host": "a"}, mount_point=MOUNT)["data"]
    assert approle.list_secret_id_accessors("web", mount_point=MOUNT)["data"]["keys"] == [created["secret_id_accessor"]]
    machine = hvac.Client(url=client.url, token="", verify=os.environ["VAULT_CACERT"])
    machine.auth.approle.login(role_id, created["secret_id"], mount_point=MOUNT)
    assert machine.is_authenticated() and machine.auth.token.renew_self()["auth"]["lease_duration"] == 600
    send("look up", "POST", "role/web/secret-id/lookup", secret_id=created["secret_id"])
    send("look up accessor", "POST", "role/web/secret-id-accessor/lookup", secret_id_accessor=created["secret_id_accessor"])
    send("last use", "POST", "login", role_id=role_id, secret_id=created["secret_id"])
    send("used up", "POST", "login", role_id=role_id, secret_id=created["secret_id"])
    send("no secret IDs", "LIST", "role/web/secret-id")

    send("set role ID", "POST", "role/job/role-id", role_id="job")
    send("repeated role ID", "POST", "role/web/role-id", role_id="job")
    send("custom", "POST", "role/job/custom-secret-id", secret_id=SECRET, metadata="a=b")
    send("repeated secret ID", "POST", "role/job/custom-secret-id", secret_id=SECRET)
    send("short secret ID", "POST", "role/job/custom-secret-id", secret_id="short")
    send("periodic login", "POST", "login", role_id="job", secret_id=SECRET)
    send("other role", "POST", "login", role_id=role_id, secret_id=SECRET)
    send("wrong role ID", "POST", "login", role_id="none", secret_id=SECRET)
    send("no secret ID", "POST", "login", role_id="job")
    send("no role ID", "POST", "login", secret_id=SECRET)
    send("destroy", "POST", "role/job/secret-id/destroy", secret_id=SECRET)
    send("destroy again", "POST", "role/job/secret-id/destroy", secret_id=SECRET)
    send("destroyed", "POST", "login", role_id="job", secret_id=SECRET)
    send("look up unknown", "POST", "role/job/secret-id/lookup", secret_id=SECRET)
    send("look up unknown accessor", "POST", "role/job/secret-id-accessor/lookup", secret_id_accessor="none")
    send("destroy unknown accessor", "POST", "role/job/secret-id-accessor/destroy", secret_id_accessor="none")
    send("bound", "POST", "role/job/custom-secret-id", secret_id=SECRET, cidr_list="192.0.2.0/24")
    send("wrong address", "POST", "login", role_id="job", secret_id=SECRET)
    send("stricter", "POST", "role/web/secret-id", ttl="1m", num_uses=1)
    send("longer", "POST", "role/web/secret-id", ttl="2h")
    send("more uses", "POST", "role/web/secret-id", num_uses=0)
    send("wider addresses", "POST", "role/web/secret-id", cidr_list="10.0.0.0/8")
    send("wrapping", "POST", "role/web/secret-id", headers={"X-Vault-Wrap-TTL": "60"})
    send("single field", "GET", "role/web/secret-id-ttl")
    send("tidy", "POST", "tidy/secret-id")
    send("policies", "POST", "role/a", token_policies="read-only")
    send("token addresses", "POST", "role/b", token_bound_cidrs="10.0.0.0/8")
    send("token uses", "POST", "role/c", token_num_uses=1)
    send("no secret ID needed", "POST", "role/d", bind_secret_id=False, secret_id_bound_cidrs="10.0.0.0/8")
    send("delete", "DELETE", "role/web")
    send("deleted", "GET", "role/web")
    send("disable", "DELETE", "sys/auth/" + MOUNT)
    return results


vault_client = hvac.Client(url=sys.argv[1], token="root")
deadline = time.monotonic() + 30
while vault_client.sys.is_sealed() or not vault_client.is_authenticated():
    assert time.monotonic() < deadline, "Vault did not start"
    time.sleep(0.1)
vault = run(vault_client)
spike = run(hvac.Client(url=os.environ["VAULT_ADDR"], token=os.environ["VAULT_TOKEN"], verify=os.environ["VAULT_CACERT"]))
unexpected = [name for name in vault
              if ((vault[name][0], spike[name][0]) != DIFFERENT[name] if name in DIFFERENT else vault[name] != spike[name])]
for name in unexpected:
    print(f"{name}:\n  Vault: {vault[name]}\n  SPIKE: {spike[name]}")
sys.exit(1 if unexpected else 0)

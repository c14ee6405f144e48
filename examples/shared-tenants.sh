#!/usr/bin/env bash
# Isolates two tenants in one cluster with policies, and checks what their workloads and administrators can access.
# Starts a temporary cluster and removes it afterwards.
#
# Usage: examples/shared-tenants.sh (exits with 0 on success)
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
mkdir -p "$root/target"
home=$(mktemp -d "$root/target/tenants-XXXXXX")

stop() {
  if [ -n "${dev-}" ]; then
    kill "$dev" 2> /dev/null || true
    wait "$dev" || true
    dev=
  fi
}
# Keep the commands below from reaching another cluster.
unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL
trap 'stop; rm -rf "$home"' EXIT

: > "$home/out"
"$root/spike" dev --data-dir "$home/.spike" --trust-root example.org --port 23443 --nodes 1 --keepers 1 > "$home/out" 2> "$home/err" &
dev=$!
until grep -qx ready "$home/out"; do
  if ! kill -0 "$dev" 2> /dev/null; then
    cat "$home/err" >&2
    exit 2
  fi
  sleep 0.2
done
cd "$home"
spike() { "$root/spike" "$@"; }

# as ID COMMAND...: run a command as another identity in example.org.
as() {
  local id=$1
  shift
  spike dev as "spiffe://example.org/$id" -- "$root/spike" "$@"
}

# may ID COMMAND... and may_not ID COMMAND...: the command must succeed, or be denied (exit code 3).
may() {
  as "$@" > "$home/answer" 2>&1 || { cat "$home/answer" >&2; echo "FAILED, expected success: $*" >&2; exit 1; }
  echo "allowed  $*"
}
may_not() {
  local code=0
  as "$@" > "$home/answer" 2>&1 < "$home/shard" || code=$?
  [ "$code" = 3 ] || { cat "$home/answer" >&2; echo "FAILED with exit code $code, expected a denial: $*" >&2; exit 1; }
  echo "denied   $*"
}

# A well-formed shard as input for 'operator shards submit'.
printf 'spike:1:%064d\n' 1 > "$home/shard"

# The operator creates both tenants, and writes secrets for them.
for tenant in pepsi coca; do
  spike tenant create "$tenant" > /dev/null
  spike secret put "tenants/$tenant/db/credentials" user="$tenant" 2> /dev/null
  spike secret put "tenants/$tenant/api/keys" key="$tenant" 2> /dev/null
done

# Pepsi workloads can only access pepsi secrets
spike policy create --name=pepsi-workload-read \
  --path-pattern="^tenants/pepsi/.*$" \
  --spiffe-id-pattern="^spiffe://example\.org/tenant/pepsi/workload/.*$" \
  --permissions="read"

spike policy create --name=pepsi-workload-write \
  --path-pattern="^tenants/pepsi/.*$" \
  --spiffe-id-pattern="^spiffe://example\.org/tenant/pepsi/workload/.*$" \
  --permissions="write"

# Coca workloads can only access coca secrets
spike policy create --name=coca-workload-read \
  --path-pattern="^tenants/coca/.*$" \
  --spiffe-id-pattern="^spiffe://example\.org/tenant/coca/workload/.*$" \
  --permissions="read"

spike policy create --name=coca-workload-write \
  --path-pattern="^tenants/coca/.*$" \
  --spiffe-id-pattern="^spiffe://example\.org/tenant/coca/workload/.*$" \
  --permissions="write"

# Pepsi admin workload can manage all pepsi secrets
spike policy create --name=pepsi-admin \
  --path-pattern="^tenants/pepsi/.*$" \
  --spiffe-id-pattern="^spiffe://example\.org/tenant/pepsi/admin$" \
  --permissions="super"

# Coca admin workload can manage all coca secrets (the same policy, from a template)
spike policy create --template tenant-admin --tenant coca

echo "-- workloads"
may tenant/pepsi/workload/shop secret get tenants/pepsi/db/credentials
may tenant/pepsi/workload/shop secret put tenants/pepsi/db/credentials user=shop
may_not tenant/pepsi/workload/shop secret get tenants/coca/db/credentials
may_not tenant/pepsi/workload/shop secret put tenants/coca/db/credentials user=shop
may_not tenant/coca/workload/shop secret get tenants/pepsi/db/credentials

echo "-- an administrator reads, writes and lists within its tenant"
may tenant/pepsi/admin secret get tenants/pepsi/api/keys
may tenant/pepsi/admin secret put tenants/pepsi/api/keys key=new
may tenant/pepsi/admin secret list tenants/pepsi/
grep -q api "$home/answer"

echo "-- and cannot read another tenant's secrets, create a policy, modify one, or recover and restore"
may_not tenant/pepsi/admin secret get tenants/coca/api/keys
may_not tenant/pepsi/admin policy create --template tenant-admin --tenant pepsi --name second-admin
may_not tenant/pepsi/admin policy delete pepsi-admin --yes
may_not tenant/pepsi/admin operator shards export
may_not tenant/pepsi/admin operator shards submit
may tenant/coca/admin secret get tenants/coca/api/keys

echo "-- a tenant's pilot writes only that tenant's policies"
may spike/pilot/scope/tenants/pepsi policy create --template tenant-workload-read --tenant pepsi --name own-read
may spike/pilot/scope/tenants/pepsi secret list
if grep -q coca "$home/answer"; then
  echo "pepsi's scoped pilot can see coca" >&2
  exit 1
fi
may_not spike/pilot/scope/tenants/pepsi secret get tenants/coca/api/keys

echo "-- 'spike tenancy check' passes, then reports each problem that is introduced"
for tenant in pepsi coca; do
  spike tenant update "$tenant" --limit bytes=100000000 --limit requests=1000 > /dev/null
done
spike tenancy check

# Coca has no limits, and an operator's policy that allows everyone.
spike tenant update coca --limit bytes=0 --limit requests=0 > /dev/null
spike policy create --name=everybody --path-pattern='^.*$' --spiffe-id-pattern='^spiffe://example\.org/.*$' --permissions=read 2> /dev/null
# Pepsi is closed, but has an active grant and a folder that everyone can read.
spike tenant close pepsi > /dev/null
spike tenant break-glass pepsi --reason 'ticket 4711' --for 1h > /dev/null
may spike/pilot/scope/tenants/pepsi policy create --name=loose --path-pattern='^tenants/pepsi/db/' \
  --spiffe-id-pattern='^spiffe://example\.org/.*$' --permissions=read
code=0
spike tenancy check --level 3 || code=$?
[ "$code" = 10 ]
echo "done"

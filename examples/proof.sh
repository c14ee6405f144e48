#!/usr/bin/env bash
# Proves the write of a secret version that was later destroyed, verifies the proof offline, and shows that a modified proof
# is rejected. Starts a temporary cluster and removes it afterwards.
#
# Usage: examples/proof.sh (exits with 0 on success)
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
mkdir -p "$root/target"
home=$(mktemp -d "$root/target/proof-XXXXXX")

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
"$root/spike" dev --data-dir "$home/.spike" --nodes 1 --keepers 1 > "$home/out" 2> "$home/err" &
dev=$!
until grep -qx ready "$home/out"; do
  if ! kill -0 "$dev" 2> /dev/null; then
    cat "$home/err" >&2
    exit 2
  fi
  sleep 0.2
done
cd "$home"

show() {
  printf '$ spike %s\n' "$*"
  "$root/spike" "$@"
}

"$root/spike" tenant create acme > /dev/null
show secret put tenants/acme/db/creds user=app password=s3cret
show secret put tenants/acme/db/creds user=app password=n3w
show secret destroy tenants/acme/db/creds --versions 1
"$root/spike" audit key > log.key

# Look up the first write by kind, because nodes also write entries.
written=$("$root/spike" audit query --kind SecretWritten -f json | sed -n '1s/.*"position": *"[0-9]*\.\([0-9]*\)".*/\1/p')
"$root/spike" audit prove "$written" -o bundle.json

stop
echo "the cluster is stopped"
show audit verify bundle.json --log-key @log.key
if grep -q s3cret bundle.json; then
  echo "the bundle contains the secret value" >&2
  exit 1
fi

sed 's|"path": "db/creds"|"path": "db/credz"|' bundle.json > forged.json
status=0
show audit verify forged.json --log-key @log.key || status=$?
echo "refused with exit code $status"
[ "$status" = 8 ]

#!/usr/bin/env bash
# Restores a tenant to an earlier time, then moves it to another cluster with its audit history. Starts two temporary clusters
# and removes them afterwards.
#
# Usage: examples/move-tenant.sh (exits with 0 on success)
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
mkdir -p "$root/target"
home=$(mktemp -d "$root/target/move-XXXXXX")
running=()

stop() {
  for dev in "${running[@]}"; do
    kill "$dev" 2> /dev/null || true
    wait "$dev" || true
  done
}
# Keep the commands below from reaching another cluster.
unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL
trap 'stop; rm -rf "$home"' EXIT

# begin NAME PORT: start a cluster in the directory NAME.
begin() {
  mkdir "$home/$1"
  : > "$home/$1/out"
  "$root/spike" dev --data-dir "$home/$1/.spike" --port "$2" --nodes 1 --keepers 1 > "$home/$1/out" 2> "$home/$1/err" &
  running+=($!)
}
ready() {
  until grep -qx ready "$home/$1/out"; do
    if grep -q '^Error' "$home/$1/err"; then
      cat "$home/$1/err" >&2
      exit 2
    fi
    sleep 0.2
  done
}
# at NAME COMMAND...: run a command against that cluster.
at() {
  (cd "$home/$1" && shift && "$root/spike" "$@")
}

begin old 23543
begin new 23643
ready old

echo "-- undo a mistake"
at old tenant create acme > /dev/null
at old secret put tenants/acme/db/creds password=right 2> /dev/null
at old secret put tenants/acme/api/key key=1 2> /dev/null
before=$(at old status -f json | sed -n 's/.*"position": *"\([0-9.]*\)".*/\1/p' | head -1)
at old secret put tenants/acme/db/creds password=wrong 2> /dev/null
at old secret delete tenants/acme/api/key > /dev/null
at old secret put tenants/acme/by-mistake a=b 2> /dev/null
code=0
at old tenant restore acme --as-of "$before" --dry-run || code=$?
[ "$code" = 10 ]
at old tenant restore acme --as-of "$before" --yes > "$home/answer"
tail -1 "$home/answer"
[ "$(at old secret get tenants/acme/db/creds password)" = right ]
at old tenant restore acme --as-of "$before"

echo "-- move the tenant"
ready new
at new tenant get-import-key > "$home/new.key"
at old tenant suspend acme
at old tenant export acme --for "@$home/new.key" -o "$home/acme.tenant"
at old audit key > "$home/old.log.key"
if grep -aq right "$home/acme.tenant"; then
  echo "the export contains a plaintext value" >&2
  exit 1
fi
at new tenant import "$home/acme.tenant" --log-key "@$home/old.log.key" --history "$home/acme.history" 2> /dev/null
at new tenant import "$home/acme.tenant" 2> /dev/null
[ "$(at new secret get tenants/acme/db/creds password)" = right ]
at new secret put tenants/acme/db/creds password=new 2> /dev/null
at new secret get tenants/acme/db/creds --version 1 > /dev/null
at old tenant erase acme --confirm acme

echo "-- verify the history offline"
stop
running=()
"$root/spike" audit verify "$home/acme.history" --log-key "@$home/old.log.key" > "$home/answer"
grep 'SecretWritten  db/creds' "$home/answer"
sed 's/{"entry":"[^}]*}\],"seed":"","answers":\[\]},//' "$home/acme.history" > "$home/less"       # without an entry
code=0
"$root/spike" audit verify "$home/less" --log-key "@$home/old.log.key" || code=$?
[ "$code" = 8 ]
echo "done"

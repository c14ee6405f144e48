#!/usr/bin/env bash
# Saves a backup of a temporary cluster, stops it, and restores the backup into an empty cluster with more Keepers. See docs/operations/backups.md.
#
# Usage: examples/restore.sh      Exits with 0 if the restored secret can be read.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
mkdir -p "$root/target"
home=$(mktemp -d "$root/target/restore-XXXXXX")
cd "$home"
dev=

stop() {
  if [ -n "$dev" ]; then
    kill "$dev" 2> /dev/null || true
    wait "$dev" || true
    dev=
  fi
}
unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL
trap 'stop; rm -rf "$home"' EXIT

start() { # directory, flags of 'spike dev'...
  : > out
  "$root/spike" dev --data-dir "$1" "${@:2}" > out 2> err &
  dev=$!
  until grep -qx ready out; do
    kill -0 "$dev" 2> /dev/null || { cat err >&2; exit 2; }
    sleep 0.2
  done
}
spike() { "$root/spike" "$@"; }
as() { # directory, role, spike arguments...
  spike dev as --data-dir "$1" "spiffe://spike.ist/spike/pilot/role/$2" -- "$root/spike" "${@:3}"
}

start old --nodes 1
as old superuser secret put db/creds user=app
as old superuser operator backup save spike.backup
as old recover operator shards export --dir shards
stop
spike operator backup inspect spike.backup

start new --empty --nodes 1 --keepers 4 --fresh
as new restore operator backup restore spike.backup
for shard in 1 3; do
  as new restore operator shards submit < "shards/spike.recovery.$shard.txt"
done
until as new superuser secret get db/creds 2> refused; do sleep 1; done

#!/usr/bin/env bash
# Tests our Nexus nodes with SPIKE's Go Keepers. Replaces each Java Keeper in turn with a Go Keeper on the same port, then
# kills all Nexus nodes and checks that they unseal, rotates the root key and checks again, and finally seals and unseals
# the cluster as an operator.
# Usage: scripts/go-keepers.sh PROGRAM   path to the keeper binary of a Go release
# Everything listens on loopback and is stored in one temporary directory.
set -euo pipefail

[ $# -eq 1 ] || { echo "go-keepers.sh: expected one argument: the path to a Go keeper binary" >&2; exit 1; }
program=$(readlink -f "$1")
root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
"$root/spike" version > /dev/null
export SPIKE_BUILD=never
work=$(mktemp -d /tmp/spike-go.XXXXXX)
pids=()
stop() {
  trap - EXIT
  for pid in "${pids[@]}"; do { kill -- -"$pid" && wait "$pid"; } 2> /dev/null || true; done
  if [ "$1" = 0 ]; then rm -rf "$work"; else echo "go-keepers.sh: logs are in $work" >&2; fi
}
trap 'stop $?' EXIT

spike() { "$root/spike" "$@"; }

# within SECONDS WHAT COMMAND...: retries until the command succeeds.
within() {
  local left=$1 what=$2
  shift 2
  until "$@" > "$work/last" 2>&1; do
    left=$((left - 1))
    if [ "$left" -le 0 ]; then
      echo "go-keepers.sh: timed out waiting for: $what" >&2
      cat "$work/last" >&2
      exit 1
    fi
    sleep 1
  done
  echo "go-keepers.sh: $what"
}

# status EXPRESSION: evaluates the expression on the cluster status s, even if the cluster is unhealthy.
status() { { spike status -f json || true; } | python3 -c "import json, sys; s = json.load(sys.stdin); sys.exit(not ($1))"; }
whole() { status 's["leader"] and all(n["seal"] == "unsealed" for n in s["nodes"]) and all(k["state"] == "holds-shard" for k in s["keepers"])'; }
value() { [ "$(spike secret get acme/db user)" = app ]; }

lose_nodes() {
  for n in 1 2 3; do spike dev kill --data-dir "$work/data" "nexus-$n" > "$work/out" 2>&1; done
  for n in 1 2 3; do spike dev start --data-dir "$work/data" "nexus-$n" > "$work/out" 2>&1; done
  within 60 "$1" whole
  value
}

setsid "$root/spike" dev --data-dir "$work/data" > "$work/dev.log" 2>&1 &
pids+=($!)
within 60 'a cluster with Java Keepers is ready' grep -q '^ready' "$work/dev.log"
eval "$(spike dev env --data-dir "$work/data")"
spike secret put acme/db user=app > "$work/out"

for n in 1 2 3; do
  port=$(spike status -f json | python3 -c "
import json, sys
print(next(k['address'] for k in json.load(sys.stdin)['keepers'] if k['name'] == 'keeper-$n').rsplit(':', 1)[1])")
  spike dev kill --data-dir "$work/data" "keeper-$n" > "$work/out" 2>&1
  SPIKE_KEEPER_TLS_PORT=":$port" setsid "$root/spike" dev as --data-dir "$work/data" spiffe://spike.ist/spike/keeper -- "$program" > "$work/keeper-$n.log" 2>&1 &
  pids+=($!)
  # The status shows the previous Keeper until the leader's next check.
  within 60 "keeper-$n is a Go Keeper and received a shard" grep -q '"/v1/store/contribute"' "$work/keeper-$n.log"
  within 60 "it holds its shard" whole
done

lose_nodes 'all Nexus nodes killed, unsealed by themselves from Keepers of Go'
spike operator rotate root --drop-old-recovery --yes > "$work/out"
within 60 'the root key was rotated' status 's["rootKey"]["epoch"] == 2 and not s["rootKey"].get("rotation")'
lose_nodes 'all Nexus nodes killed again, unsealed by themselves under the new root key'
spike operator seal --yes > "$work/out"
within 60 'sealed by an operator' status 'all(n["seal"] == "sealed-by-operator" for n in s["nodes"])'
spike operator unseal > "$work/out"
within 60 'unsealed by an operator' whole
value
echo "go-keepers.sh: the Nexus nodes work with three Go Keepers"

#!/usr/bin/env bash
# Imports 1000 secrets with several versions from Vault (VAULT_BIN, a vault or bao binary; downloaded if possible) into a development cluster,
# twice; the second import must change nothing. Everything runs on loopback. Exits with 1 when a check fails.
set -euo pipefail
cd "$(dirname "$0")/../.."

work=$(mktemp -d "${TMPDIR:-/tmp}/vault-import.XXXXXX")
started=()
finish() {
  for process in "${started[@]}"; do { kill -TERM "$process" && wait "$process"; } 2> /dev/null || true; done
  rm -rf "$work"
}
trap finish EXIT

vault=${VAULT_BIN:-$(command -v bao || command -v vault || true)}
if [ -z "$vault" ] && command -v micromamba > /dev/null && micromamba create -y -p "$work/conda" -c conda-forge vault > "$work/conda.txt" 2>&1; then
  vault=$work/conda/bin/vault
fi
[ -n "$vault" ] || { echo "vault or bao: not installed and could not be downloaded" >&2; exit 1; }

there=http://127.0.0.1:${VAULT_DEV_PORT:-18200}
"$vault" server -dev -dev-no-store-token -dev-root-token-id=root -dev-listen-address="${there#http://}" > "$work/vault.txt" 2>&1 &
started+=($!)
./spike dev --data-dir "$work/data" --port "${SPIKE_DEV_PORT:-18443}" > "$work/dev.txt" 2>&1 &
started+=($!)
for _ in $(seq 180); do
  grep -q '^ready' "$work/dev.txt" && break
  kill -0 "${started[1]}" 2> /dev/null || { cat "$work/dev.txt" >&2; exit 1; }
  sleep 1
done
grep -q '^ready' "$work/dev.txt" || { echo "the cluster did not become ready" >&2; exit 1; }

python3 scripts/test/clients/vault-import.py fill "$there"
eval "$(./spike dev env --data-dir "$work/data")"

# import NAME FLAG...: exit code 5 means that some items cannot be imported; the report lists them.
import() {
  local name=$1 status=0
  shift
  # These variables select the source Vault; SPIKE's own variables select the destination cluster.
  VAULT_TOKEN=root VAULT_CACERT='' ./spike operator import --from-vault "$there" -f json "$@" > "$work/$name.json" || status=$?
  [ "$status" = 5 ] || { echo "$name exited with $status" >&2; cat "$work/$name.json" >&2; return 1; }
}
import rehearsal --dry-run
begun=$(date +%s%N)
import first
took=$((($(date +%s%N) - begun) / 1000000))
import second
echo "$("$vault" version | head -1): the first import took $took ms"
python3 scripts/test/clients/vault-import.py compare "$there" "$work"/{rehearsal,first,second}.json

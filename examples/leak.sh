#!/usr/bin/env bash
# Investigates a leaked secret, rotates it and proves who read it. Needs python3. Starts a temporary cluster and removes it afterwards.
#
# Usage: examples/leak.sh (exits with 0 on success)
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
mkdir -p "$root/target"
home=$(mktemp -d "$root/target/leak-XXXXXX")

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
spike() { "$root/spike" "$@"; }
payments=spiffe://spike.ist/workload/payments

# expect WORDS COMMAND...: the output must contain WORDS (or must not, after a !), and the exit code must be $exits (default 0).
expect() {
  local words=$1 out status=0
  shift
  out=$("$@" 2>&1) || status=$?
  [ "$status" = "${exits-0}" ] || { echo "FAILED with $status: $*: $out" >&2; exit 1; }
  printf '$ %s\n%s\n\n' "$*" "$out"
  case $words in
    !*) if grep -qF -- "${words#!}" <<< "$out"; then echo "FAILED: unexpected '${words#!}'" >&2; exit 1; fi ;;
    *) grep -qF -- "$words" <<< "$out" || { echo "FAILED: missing '$words'" >&2; exit 1; } ;;
  esac
}

# The day before: a workload reads the database password.
spike secret put db/creds user=app password=old
spike secret put db/other key=value
spike policy create --name payments --path-pattern '^db/creds$' --spiffe-id-pattern '^spiffe://spike\.ist/workload/payments$' --permissions read
spike dev as "$payments" -- "$root/spike" secret get db/creds user > user
grep -qx app user
# Reads reach the audit log within a second.
until spike audit who-read db/creds | grep -q payments; do sleep 0.2; done

echo "== The password of db/creds is found in a public repository. Who read it, and who could?"
expect "$payments" spike audit who-read db/creds
expect '^spiffe://spike\.ist/workload/payments$' spike access list db/creds --action read

echo "== The identity of payments was stolen. What else does it know?"
expect 'db/creds' spike incident open "$payments" --since 1h --dry-run
expect '!db/other' spike incident open "$payments" --dry-run

echo "== Who would lose access if its policy were deleted? Only payments."
exits=10 expect "$payments" spike policy simulate --without payments

echo "== Revoke its access. The password that it knows is still in use."
spike policy delete payments --yes
expect "$payments" spike audit rotation-debt

echo "== A change that keeps the password is not a rotation."
spike secret patch db/creds user=payments
expect 'still in version 2: password' spike audit rotation-debt

echo "== Neither is a move. The user name is not secret, so it need not change."
spike secret metadata put db/creds --non-secret-key user
spike secret move db/creds shop/db
expect 'known from db/creds version 1: password' spike audit rotation-debt
expect 'Non-secret Keys : user' spike secret metadata get shop/db

echo "== Rotate the password. A rollback would expose it again."
spike secret put shop/db user=app password=new
expect '!shop/db' spike audit rotation-debt
expect 'the restored values are exposed' spike secret rollback shop/db -v 1

echo "== Prove the read, and verify the proof offline."
spike audit key > log.key
expect "$payments" spike audit query --actor "$payments" --operation 'secret get' --prove answer.json
stop
expect "$payments" spike audit verify answer.json --log-key @log.key
expect 'proven answer.json' python3 "$root/examples/verify.py" @log.key answer.json

echo "== A proof with that record removed is rejected."
python3 - << 'END'
import json
answer = json.load(open("answer.json"))
found, span = answer["found"].pop(), answer["span"]
del span["entries"][found["sequence"] - span["first"]]["batch"]["sections"][0]["records"][0]
json.dump(answer, open("less.json", "w"))
json.dump({**json.load(open("answer.json")), "found": []}, open("empty.json", "w"))
END
for file in less.json empty.json; do
  exits=8 expect 'Verification failed' spike audit verify "$file" --log-key @log.key
  exits=8 expect 'not proven' python3 "$root/examples/verify.py" @log.key "$file"
done
echo "done"

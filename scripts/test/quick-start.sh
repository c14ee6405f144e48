#!/usr/bin/env bash
# Runs the README's quick start in a temporary directory, then restarts the cluster. Uses only bash 3.2 and POSIX utilities.
# Usage: scripts/test/quick-start.sh LAUNCHER [FLAG...]      the flags are for 'spike dev'
set -euo pipefail

spike=$(cd -P "$(dirname "${1:?usage: quick-start.sh LAUNCHER [FLAG...]}")" && pwd)/${1##*/}
shift
work=$(mktemp -d "${TMPDIR:-/tmp}/spike-quick-start.XXXXXX")
secret=acme/db/creds
dev=
cd "$work"
unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL SPIKE_TOKEN SPIKE_CONTEXT
"$spike" version
# Without the user's contexts, which could name a real cluster.
export HOME=$work XDG_CONFIG_HOME=$work

stop() {
  [ -z "$dev" ] || { kill "$dev" && wait "$dev"; } 2> /dev/null || true
  dev=
}
trap 'stop; [ ! -d "$work" ] || echo "quick-start: failed; the logs are in $work" >&2' EXIT
fail() { echo "quick-start: $*" >&2; exit 1; }

start() {
  local end=$((SECONDS + 600))
  : > out.log
  "$spike" dev "$@" > out.log 2> err.log &
  dev=$!
  until grep -qx ready out.log; do
    if ! kill -0 "$dev" 2> /dev/null || [ $SECONDS -gt $end ]; then fail "'spike dev' did not become ready: $(cat err.log)"; fi
    sleep 1
  done
}

expect() { # output, arguments...
  local actual
  actual=$("$spike" "${@:2}")
  [ "$actual" = "$1" ] || fail "'spike ${*:2}' printed '$actual', not '$1'"
}

start "$@"
"$spike" secret put $secret user=app password=s3cret
expect s3cret secret get $secret password
# shellcheck disable=SC2016 # expanded by the inner shell
expect 'app, s3cret' run $secret -- sh -c 'echo "$user, $password"'
! "$spike" dev as spiffe://spike.ist/workload/shop -- "$spike" secret get $secret 2> denied.log || fail "a workload without a policy read the secret"
grep -q Unauthorized denied.log || fail "the workload was not denied: $(cat denied.log)"
stop
start "$@"
expect s3cret secret get $secret password
stop
rm -r "$work"
echo "quick-start: passed"

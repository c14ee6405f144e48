# shellcheck shell=bash
# Source this from the repository root, to run one-node development clusters of this checkout or of a release.
# $work is a temporary directory, which stays after a failure. $release names the subject in errors.

new=$PWD/spike
pilot=spiffe://spike.ist/spike/pilot/role
data_flag=--data-dir
release=

"$new" version > /dev/null
export SPIKE_BUILD=never
work=$(mktemp -d -t spike-upgrade.XXXXXX)
dev=
stop() {
  [ -z "$dev" ] || { kill "$dev" && wait "$dev"; } 2> /dev/null || true
  dev=
  unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL VAULT_TOKEN
}
trap 'stop; [ ! -d "$work" ] || echo "${0##*/}: the logs are in $work" >&2' EXIT
fail() { echo "${0##*/}: $release: $*" >&2; exit 1; }

start() { # launcher, data directory, flags of 'spike dev'...
  launcher=$1 data=$2
  : > "$work/out"
  "$launcher" dev "$data_flag" "$data" --nodes 1 --keepers 1 "${@:3}" > "$work/out" 2> "$work/err" &
  dev=$!
  until grep -qx ready "$work/out"; do
    kill -0 "$dev" 2> /dev/null || fail "'spike dev' exited: $(tail -n 5 "$work/err")"
    sleep 0.2
  done
  connect
}
connect() { eval "$("$launcher" dev env "$data_flag" "$data" 2> /dev/null)"; }
as() { "$launcher" dev as "$data_flag" "$data" "$1" -- "${@:2}"; }
as_recover() { as $pilot/recover "$@"; }
vault() { curl -sS --cacert "$VAULT_CACERT" -H "X-Vault-Token: $VAULT_TOKEN" "$VAULT_ADDR/v1/$1" "${@:2}"; }

expect() { # output, command...
  local actual
  actual=$("${@:2}") || fail "'${*:2}' failed"
  [ "$actual" = "$1" ] || fail "'${*:2}' printed '$actual', not '$1'"
}

shows() { # text in the output, command...
  local actual
  actual=$("${@:2}") || fail "'${*:2}' failed"
  [[ $actual == *"$1"* ]] || fail "'${*:2}' printed '$actual', without '$1'"
}

refused() { # exit code, command...
  local code=0
  "${@:2}" > "$work/refused" 2>&1 || code=$?
  [ $code = "$1" ] || fail "'${*:2}' exited with $code, not $1: $(cat "$work/refused")"
}

eventually() {
  local end=$((SECONDS + 120))
  until "$@" > /dev/null 2> "$work/refused"; do
    [ $SECONDS -lt $end ] || fail "'$*' failed: $(cat "$work/refused")"
    sleep 0.5
  done
}

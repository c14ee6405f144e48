#!/usr/bin/env bash
# Makes the calls of SPIKE's Go SDK against our Nexus, then runs the commands that SPIKE documents with SPIKE's own Go
# programs and compares what they print with what they print against SPIKE's: docs/reference/spike-compatibility.md says what is known
# to differ.
# Usage: [PORT=8443] [SDK=DIR] scripts/go-clients.sh [PROGRAM...]
#   PROGRAM  a spike of a Go release, such as v0.8.0 or today's main
#   DIR      the sources of SDK 0.16.4, whose calls are made as well
# Needs Go, for the SDK. Each program connects to a follower. Everything listens on loopback, from PORT upwards, and is stored in one
# temporary directory.
set -euo pipefail

command -v go > /dev/null || { echo "go-clients.sh: building scripts/test/clients/go-sdk requires Go, but 'go' is not on PATH" >&2; exit 1; }
root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
"$root/spike" version > /dev/null
export SPIKE_BUILD=never
work=$(mktemp -d /tmp/spike-go.XXXXXX)
cluster=
stop() {
  trap - EXIT
  [ -z "$cluster" ] || { kill "$cluster" && wait "$cluster"; } 2> /dev/null || true
  if [ "$1" = 0 ]; then rm -rf "$work"; else echo "go-clients.sh: logs are in $work" >&2; fi
}
trap 'stop $?' EXIT

build() { go -C "$root/scripts/test/clients/go-sdk" build "$@"; }
build -o "$work/go-sdk" .
if [ "${SDK:-}" ]; then
  cp "$root"/scripts/test/clients/go-sdk/go.{mod,sum} "$work"
  go mod edit -replace "github.com/spiffe/spike-sdk-go=$(readlink -f "$SDK")" "$work/go.mod"
  build -mod=mod -modfile="$work/go.mod" -tags sdk016 -o "$work/go-sdk-0.16" .
fi
"$root/spike" dev --data-dir "$work/data" --port "${PORT:-8443}" > "$work/dev.log" 2>&1 &
cluster=$!
for _ in $(seq 120); do
  ! grep -q '^ready' "$work/dev.log" || break
  sleep 0.5
done
grep -q '^ready' "$work/dev.log" || { echo "go-clients.sh: the cluster did not start" >&2; exit 1; }
eval "$("$root/spike" dev env --data-dir "$work/data")"
SPIKE_NEXUS_API_URL=$("$root/spike" status -f json | python3 -c '
import json, sys
print(next(n["address"] for n in json.load(sys.stdin)["nodes"] if n["role"] == "follower"))')
export SPIKE_NEXUS_API_URL
SPIKE_NEXUS_KEEPER_PEERS=$("$root/spike" status -f json | python3 -c '
import json, sys
print(",".join(k["address"] for k in json.load(sys.stdin)["keepers"]))')
export SPIKE_NEXUS_KEEPER_PEERS
as=("$root/spike" dev as --data-dir "$work/data")
pilot=spiffe://spike.ist/spike/pilot/role

# all STATE: waits until every node is in that seal state.
all() {
  for _ in $(seq 60); do
    ! { "$root/spike" status -f json || true; } | python3 -c "
import json, sys
sys.exit(any(n['seal'] != '$1' for n in json.load(sys.stdin)['nodes']))" || return 0
    sleep 0.5
  done
  echo "go-clients.sh: not all nodes became $1" >&2
  exit 1
}

seal() {
  "$root/spike" operator seal --yes > "$work/out"
  all sealed-by-operator
}

# sdk ID RUN: a run of scripts/test/clients/go-sdk, or of its build $sdk, under that identity.
sdk() {
  timeout 60 "${as[@]}" "$1" -- "$work/${sdk:-go-sdk}" "$2" "$work/shards" | tee "$work/out"
  calls=$((calls + $(grep -o '^[0-9]*' "$work/out")))
}

everyday() {
  sdk "$pilot/superuser" superuser
  sdk spiffe://spike.ist/workload/sdk workload
  sdk spiffe://spike.ist/workload/other stranger
  sdk "$pilot/superuser" end
  sdk spiffe://spike.ist/workload/sdk stranger
}

bootstrap() {
  sdk spiffe://spike.ist/spike/bootstrap verify
  sdk spiffe://spike.ist/spike/bootstrap contribute
}

calls=0
printf 'y\n' > "$work/yes"
everyday
sdk "$pilot/recover" recover
bootstrap
if [ "${SDK:-}" ]; then
  sdk=go-sdk-0.16 everyday
  sdk=go-sdk-0.16 bootstrap
fi
seal
sdk "$pilot/restore" restore
all unsealed

checks=0
# see WHAT PATTERN COMMAND...: what the command prints, without its log, must match the pattern as a whole.
see() {
  local what=$1 pattern=$2 printed
  shift 2
  printed=$(timeout 30 "$@" 2>&1 < "${input:-/dev/null}" | grep -v '^{"time"' || true)
  if [[ ! $printed =~ ^$pattern$ ]]; then
    printf 'go-clients.sh: %s: %s\nprinted:  %s\nexpected: %s\n' "$program" "$what" "$printed" "$pattern" >&2
    exit 1
  fi
  checks=$((checks + 1))
}

# either A B: both lines, in any order: Go prints the keys of a secret as they come.
either() { printf '(%s\n%s|%s\n%s)' "$1" "$2" "$2" "$1"; }

# formats: JSON and YAML of every command that has them.
formats() {
  local time='[0-9TZ:.-]+'
  see 'get as JSON' $'\\{\n    "password": "s3cret",\n    "user": "app"\n\\}' "$program" secret get "$s" -v 1 -f json
  see 'get of a key as JSON' '"app"' "$program" secret get "$s" user -v 1 -f json
  see 'get as YAML' $'password: s3cret\nuser: app' "$program" secret get "$s" -v 1 -f yaml
  see 'list as JSON' "\\[.*"$'\n'"  \"$s\".*\\]" "$program" secret list -f json
  see 'list as YAML' ".*- $s.*" "$program" secret list -f yaml
  see 'metadata as JSON' '.*"versions": \{.*"2": \{.*"version": 2,.*"currentVersion": 2,.*"maxVersions": 10.*' \
    "$program" secret metadata get "$s" -f json
  see 'metadata as YAML' ".*    2:.*createdtime: $time.*version: 2.*currentversion: 2.*maxversions: 10" \
    "$program" secret metadata get "$s" -f yaml
  see 'policy as JSON' ".*\"name\": \"$p\",.*\"spiffiedPattern\": .*\"permissions\": \\[.*\"read\",.*\"list\".*" \
    "$program" policy get --name "$p" -f json
  see 'policy as YAML' ".*name: $p.*spiffeidpattern: .*- read.*- list.*idregex: null.*pathregex: null" \
    "$program" policy get --name "$p" -f yaml
  see 'policies as JSON' "\\[.*\"name\": \"$p\".*\\]" "$program" policy list -f json
  see 'policies as YAML' ".*name: $p" "$program" policy list -f yaml
}

# operator: save recovery shards and restore from them.
operator() {
  local shards=$work/recovery-$number
  mkdir "$shards"
  see 'recover' ".*SPIKE Recovery shards saved to the recovery directory:.*$shards/recover.*" \
    "${as[@]}" "$pilot/recover" -- env SPIKE_PILOT_RECOVERY_DIR="$shards" "$program" operator recover
  seal
  see 'get, sealed' '.*SPIKE is not ready yet.*' "$program" secret get "$s"
  input=$shards/recover/spike.recovery.3.txt see 'restore' '.*Shards collected:  1.*Shards remaining:  1.*' \
    "${as[@]}" "$pilot/restore" -- "$program" operator restore
  input=$shards/recover/spike.recovery.1.txt see 'restore, complete' '.*SPIKE is now restored and ready to use\..*' \
    "${as[@]}" "$pilot/restore" -- "$program" operator restore
  all unsealed
  see 'get after restore' "$values" "$program" secret get "$s"
}

number=0
for program in "$@"; do
  number=$((number + 1))
  # Of its formats only those of `secret get` are today's, and its `operator` can be used with no server.
  old=$("$program" --help 2>&1 | grep -o 'v0\.8\.0' || true)
  s="go/$number/db"
  values=$(either 'password: s3cret' 'user: app')
  see 'put' 'OK' "$program" secret put "$s" user=app password=s3cret
  see 'put again' 'OK' "$program" secret put "$s" user=app2 password=other
  see 'get' "$(either 'password: other' 'user: app2')" "$program" secret get "$s"
  see 'get of a version' "$values" "$program" secret get "$s" -v 1
  see 'get of nothing' '.*Resource not found.*' "$program" secret get "$s/none"
  see 'metadata' '.*Current Version : 2.*Oldest Version  : 1.*Max Versions    : 10.*' "$program" secret metadata get "$s"
  see 'list' ".*- $s.*" "$program" secret list
  see 'delete of a version' 'OK' "$program" secret delete "$s" --versions 1
  see 'undelete' 'OK' "$program" secret undelete "$s" --versions 1
  see 'get after undelete' "$values" "$program" secret get "$s" -v 1

  p="go-$number"
  id='^spiffe://spike\.ist/workload/shop$'
  see 'policy create' 'Policy created successfully\.' "$program" policy create --name "$p" \
    --spiffeid-pattern "$id" --path-pattern "^go/$number/.*\$" --permissions read,list
  see 'policy create again' ".*Policy '$p' already exists\\." "$program" policy create --name "$p" \
    --spiffeid-pattern "$id" --path-pattern "^go/$number/.*\$" --permissions read
  see 'policy list' ".*Name: $p.*" "$program" policy list
  see 'policy get' ".*Name: $p.*SPIFFE ID Pattern: \\^spiffe://spike\\\\\.ist/workload/shop\\$.*Permissions: read, list.*" \
    "$program" policy get --name "$p"
  shop=("${as[@]}" spiffe://spike.ist/workload/shop --)
  see 'a workload under that policy, by our command' "$values" "${shop[@]}" "$root/spike" secret get "$s" -v 1
  see 'and beyond it' 'Error: Unauthorized access\.' "${shop[@]}" "$root/spike" secret put "$s" user=other
  [ "$old" ] || formats
  printf 'name: %s\nspiffeidPattern: %s\npathPattern: ^x$\npermissions:\n  - write\n' "$p" "$id" > "$work/p.yaml"
  see 'policy apply' "Policy '$p' applied successfully" "$program" policy apply --file "$work/p.yaml"
  see 'policy get after apply' '.*Path Pattern: \^x\$.*Permissions: write.*' "$program" policy get --name "$p"
  # Go's CLI reads the reply from a pipe, and has no --yes.
  delete=("$program" policy delete --name "$p")
  [ "$program" != "$root/spike" ] || delete+=(--yes)
  input=$work/yes see 'policy delete' '.*Policy deleted successfully\.' "${delete[@]}"
  see 'policy get of nothing' '.*(not found|No policy|no policy).*' "$program" policy get --name "$p"

  printf 'plain %s' "$number" > "$work/plain"
  see 'cipher encrypt' '' "$program" cipher encrypt --file "$work/plain" --out "$work/theirs"
  see 'cipher decrypt' "plain $number" "$program" cipher decrypt --file "$work/theirs"
  see 'cipher decrypt by our command' "plain $number" "$root/spike" cipher decrypt --file "$work/theirs"
  see 'cipher encrypt by our command' '' "$root/spike" cipher encrypt --file "$work/plain" --out "$work/ours-$number"
  see 'cipher decrypt of that' "plain $number" "$program" cipher decrypt --file "$work/ours-$number"
  input=$work/plain see 'cipher decrypt of what is no blob' '.*Invalid request\.' "$program" cipher decrypt

  see 'delete' 'OK' "$program" secret delete "$s"
  [ "$old" ] || operator
done
echo "go-clients.sh: $calls SDK calls and $checks commands from $# programs behaved as they do against SPIKE"

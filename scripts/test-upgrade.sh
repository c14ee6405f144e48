#!/usr/bin/env bash
# Tests the upgrade from each release to this checkout, on real processes:
#   - What the release stored can be read, also by its own CLI, and the audit log extends the checkpoint that it signed.
#   - Its backup restores into an empty cluster.
#   - A cluster of 0.4.0 with unsafe settings is upgraded by the steps in the changelog.
#   - Three nodes are upgraded, rolled back and upgraded again under load, without a failed write. From 0.2.0, also with the hold.
# Usage: scripts/test-upgrade.sh [--quick] [RELEASE...]      default: all in config/releases.txt, each of which is built once
# --quick: skip the rolling upgrade and the rollback
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/release/releases.sh

quick=
[ "${1-}" != --quick ] || { quick=yes && shift; }
releases=$(select_releases "$@")
new=$PWD/spike
workload=spiffe://spike.ist/workload/shop
pilot=spiffe://spike.ist/spike/pilot/role
secret=tenants/acme/db/creds
first_level_with_backups=3
first_level_with_all_records=5
first_level_with_explicit_tenants=8

"$new" version > /dev/null
work=$(mktemp -d -t spike-upgrade.XXXXXX)
dev=
stop() {
  [ -z "$dev" ] || { kill "$dev" && wait "$dev"; } 2> /dev/null || true
  dev=
  unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL
}
trap 'stop; [ ! -d "$work" ] || echo "upgrade: the logs are in $work" >&2' EXIT
fail() { echo "upgrade from $release: $*" >&2; exit 1; }

start() { # launcher, data directory, flags of 'spike dev'...
  data=$2
  : > "$work/out"
  "$1" dev --data-dir "$data" --nodes 1 "${@:3}" > "$work/out" 2> "$work/err" &
  dev=$!
  until grep -qx ready "$work/out"; do
    kill -0 "$dev" 2> /dev/null || fail "'spike dev' exited: $(tail -n 5 "$work/err")"
    sleep 0.2
  done
  eval "$("$new" dev env --data-dir "$data")"
}
as() { "$new" dev as --data-dir "$data" "$1" -- "${@:2}"; }

expect() { # output, command...
  local actual
  actual=$("${@:2}") || fail "'${*:2}' failed"
  [ "$actual" = "$1" ] || fail "'${*:2}' printed '$actual', not '$1'"
}

eventually() {
  local end=$((SECONDS + 60))
  until "$@" > /dev/null 2> "$work/refused"; do
    [ $SECONDS -lt $end ] || fail "'$*' failed: $(cat "$work/refused")"
    sleep 1
  done
}

write_data() { # launcher
  [ "$(release_level "$release")" -lt $first_level_with_explicit_tenants ] || "$1" tenant create acme
  "$1" secret put $secret password=first
  "$1" secret put $secret password=second
  "$1" secret put tenants/acme/deleted password=restored
  "$1" secret delete tenants/acme/deleted
  "$1" policy create --name shop --spiffeid-pattern "^$workload\$" --path-pattern '^tenants/acme/db/.*$' --permissions read
  echo plaintext | "$1" cipher encrypt > "$files/ciphertext"
  "$1" audit key > "$files/log.key"
  "$1" audit checkpoint > "$files/checkpoint"
  as $pilot/recover "$1" operator recover --dir "$files/shards"
}

check_data() {
  expect second "$new" secret get $secret password
  expect first "$new" secret get $secret password --version 1
  expect second as $workload "$new" secret get $secret password
  "$new" secret undelete tenants/acme/deleted --versions 1 > /dev/null
  expect restored "$new" secret get tenants/acme/deleted password
  ! as $workload "$new" secret get tenants/acme/deleted 2> /dev/null || fail "the workload can read outside its policy"
  expect plaintext "$new" cipher decrypt < "$files/ciphertext"
}

restore_backup() {
  local shard
  start "$new" "$files/restored" --empty
  as $pilot/restore "$new" operator backup restore "$files/backup"
  for shard in 1 3; do
    as $pilot/restore "$new" operator restore < "$files/shards/spike.recovery.$shard.txt"
  done
  eventually "$new" secret get $secret
}

. scripts/test/upgrade-unsafe-settings.sh

for release in $releases; do
  checkout=$(build_release "$release")
  old=$checkout/spike
  files=$work/$release
  mkdir "$files"

  start "$old" "$files/data"
  write_data "$old" > /dev/null
  # Backups are available once the feature level has risen.
  [ "$(release_level "$release")" -lt $first_level_with_backups ] || eventually "$old" operator backup save "$files/backup"
  stop

  start "$new" "$files/data"
  check_data
  # Not after a restore, which starts a new epoch with checkpoints of its own.
  "$new" audit consistency "$files/checkpoint" --log-key "@$files/log.key" > /dev/null
  expect second "$old" secret get $secret password
  stop
  echo "$release: its data can be read after the upgrade"

  if [ -f "$files/backup" ]; then
    restore_backup > /dev/null
    check_data
    stop
    echo "$release: its backup restores"
  fi

  if [ "$release" = 0.4.0 ]; then
    start "$old" "$files/unsafe" --keepers 1
    store_unsafe_settings > "$work/steps" 2>&1
    stop
    start "$new" "$files/unsafe"
    follow_upgrade_steps >> "$work/steps"
    stop
    echo "$release: its unsafe settings are repaired by the upgrade steps"
  fi

  [ -z "$quick" ] || continue
  result=$(RELEASED=$checkout HOLD=10 examples/what-happens-when.sh upgrade-half-way) || fail "$result"
  echo "$release: $result"
  if [ "$(release_level "$release")" -ge $first_level_with_all_records ]; then
    result=$(RELEASED=$checkout examples/what-happens-when.sh upgrade-held) || fail "$result"
    echo "$release: $result"
  fi
done
rm -r "$work"

#!/usr/bin/env bash
# Opens what each release stored: its data directory, backup, increments and tenant export. scripts/release/write-fixture.sh wrote them.
# Usage: scripts/test-old-data.sh [RELEASE...]      default: all in config/releases.txt
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/release/releases.sh
releases=$(select_releases "$@")
. scripts/test/dev-cluster.sh

# The servers live for seconds, so the optimizing compiler would only take their processor time.
export SPIKE_JVM_OPTIONS=${SPIKE_JVM_OPTIONS--XX:TieredStopAtLevel=1}
workload=spiffe://spike.ist/workload/shop

# A node serves only after the leader has raised an old feature level.
is_serving() { { [ -n "${VAULT_TOKEN-}" ] || connect; } && [ -n "${VAULT_TOKEN-}" ] && vault secret/data/app/db -f; }

check_content() {
  eventually is_serving
  shows '"password":"second"' vault acme/secret/data/db/creds
  shows '"password":"first"' vault 'acme/secret/data/db/creds?version=1'
  shows '"data":null' vault acme/secret/data/deleted
  vault acme/secret/undelete/deleted -f -d '{"versions":[1]}'
  shows '"password":"restored"' vault acme/secret/data/deleted
  shows '"password":"pässwort€"' vault secret/data/app/db
  shows '"destroyed":true' vault 'secret/data/app/db?version=1'
  expect 'first key' "$new" cipher decrypt < "$files/ciphertext-1"
  expect second as $workload "$new" secret get tenants/acme/db/creds password
  [ "$level" -ge 3 ] || return 0
  shows 1234567890123456789 vault secret/data/typed
  shows '"owner":"payments"' vault secret/metadata/typed
  shows errors vault full/secret/data/second -d '{"data":{"k":"v"}}'
  shows errors vault erased/secret/data/db
  shows suspended vault paused/secret/data/db
}

open_data_directory() {
  start "$new" "$files/data"
  eventually is_serving
  # Before this checkout adds records of its own.
  [ "$level" -lt 3 ] || shows $workload "$new" audit query --path tenants/acme/db/creds -f json
  check_content
  expect 'second key' "$new" cipher decrypt < "$files/ciphertext-2"
  refused 3 as $workload "$new" secret get app/db
  [ "$level" -lt 3 ] || shows '"password":"after"' vault moved/secret/data/db
  # Lists are incomplete while a tenant is suspended.
  [ "$level" -lt 3 ] || "$new" tenant resume paused
  [ "$level" -lt 4 ] || LEVEL=$level scripts/test/upgrade-records.sh read "$new" "$files" shop
  "$new" audit consistency "$files/checkpoint" --log-key "@$files/log.key"
  "$new" audit verify "$files/proof" --log-key "@$files/log.key"
}

restore() { # arguments of 'spike operator backup restore'
  local shard
  rm -rf "$work/restored"
  start "$new" "$work/restored" --empty --port 25443
  as $pilot/restore "$new" operator backup restore --yes "$@"
  for shard in "$files"/shards/spike.recovery.*.txt; do
    as $pilot/restore "$new" operator shards submit < "$shard"
  done
  check_content
}

check_moved_tenant() {
  shows '"password":"before"' vault 'moved/secret/data/db?version=1'
  expect after as spiffe://spike.ist/tenant/moved/app "$new" secret get tenants/moved/db password
}

open_backup_and_export() {
  restore "$files/backup"
  shows errors vault moved/secret/data/db
  # Below level 8, an export has no cipher keys, which the import reports with exit code 5.
  "$new" tenant import "$files/moved.tenant" --log-key "@$files/log.key" --yes || [[ $? = 5 && $level -lt 8 ]]
  check_moved_tenant
}

open_increments() {
  restore --from "$files/target" --log-key "@$files/log.key" --temp-dir "$work"
  check_moved_tenant
}

check() { # function, what it opens
  "$1" >> "$work/steps"
  stop
  echo "$release: opened $2 (after $SECONDS s)"
}

for release in $releases; do
  level=$(release_level "$release")
  files=$work/$release
  fixture=$(release_fixture "$release")
  [ -f "$fixture" ] || fail "$fixture is missing; run 'scripts/release/write-fixture.sh $release'"
  mkdir "$files"
  tar -C "$files" --no-same-owner -xJf "$fixture"
  # On any other machine, this marker means a crash, and audit queries would rightly report that records may be missing.
  rm -f "$files"/data/nexus-1/journal/running-*
  check open_data_directory 'the data directory'
  [ "$level" -lt 3 ] || check open_backup_and_export 'the backup and the tenant export'
  [ "$level" -lt 6 ] || check open_increments 'the increments'
done
rm -r "$work"

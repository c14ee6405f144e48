#!/usr/bin/env bash
# Lets a release store one of everything that it knows, and packs that into the fixture which scripts/test-old-data.sh opens.
# Run it once for each new release, and commit the file. Never write a fixture again: it stands for data that users have.
# Usage: scripts/release/write-fixture.sh RELEASE [LAUNCHER]      default: the launcher of a new build of that release's commit
set -euo pipefail
launcher_of_release=${2:+$(realpath -e "$2")}
cd -P "$(dirname "${BASH_SOURCE[0]}")/../.."
. scripts/release/releases.sh
name=$(select_releases "${1:?name a release of config/releases.txt}")
old=${launcher_of_release:-$(build_release "$name")/spike}
. scripts/test/dev-cluster.sh
release=$name
fixture=$(release_fixture "$release")
[ ! -e "$fixture" ] || fail "$fixture exists, and must not change"

level=$(release_level "$release")
files=$work/fixture
workload=spiffe://spike.ist/workload/shop
import_key=get-import-key
[ "$level" -ge 6 ] || data_flag=--data import_key=import-key
yes=()
[ "$level" -lt 6 ] || yes=(--yes)

store_secrets() {
  [ "$level" -lt 8 ] || "$old" tenant create acme
  "$old" secret put tenants/acme/db/creds password=first
  "$old" operator rotate tenant acme
  "$old" secret put tenants/acme/db/creds password=second
  "$old" secret put tenants/acme/deleted password=restored
  "$old" secret delete tenants/acme/deleted
  "$old" secret put app/db password=destroyed
  "$old" secret put app/db 'password=pässwort€'
  "$old" secret destroy app/db --versions 1 "${yes[@]}"
  "$old" policy create --name workload --spiffeid-pattern '^spiffe://spike\.ist/workload/shop$' --path-pattern '^tenants/acme/db/.*$' --permissions read
  as $workload "$old" secret get tenants/acme/db/creds
  echo 'first key' | "$old" cipher encrypt > "$files/ciphertext-1"
  "$old" operator rotate cipher
  echo 'second key' | "$old" cipher encrypt > "$files/ciphertext-2"
}

store_tenants() {
  vault secret/data/typed -f -d '{"data":{"number":1234567890123456789}}'
  vault secret/metadata/typed -f -d '{"custom_metadata":{"owner":"payments"}}'
  "$old" tenant create full --limit secrets=1
  vault full/secret/data/only -f -d '{"data":{"k":"v"}}'
  "$old" tenant create paused
  "$old" tenant suspend paused
  "$old" tenant create erased
  vault erased/secret/data/db -f -d '{"data":{"k":"v"}}'
  "$old" tenant erase erased --confirm erased
}

# The backup lacks this tenant, so that a cluster restored from it can import the export.
export_tenant() {
  "$old" tenant create moved
  vault moved/secret/data/db -f -d '{"data":{"password":"before"}}'
  vault moved/secret/data/db -f -d '{"data":{"password":"after"}}'
  as spiffe://spike.ist/spike/pilot/scope/tenants/moved \
    "$old" policy create --name moved --spiffeid-pattern '^spiffe://spike\.ist/tenant/moved/app$' --path-pattern '^tenants/moved/db$' --permissions read
  "$old" tenant export moved --for "$("$old" tenant "$import_key")" -o "$files/moved.tenant"
}

has_token() { connect && [ -n "${VAULT_TOKEN-}" ]; }
is_shipped() { { "$old" status || true; } | grep 'no later changes'; }

mkdir -p "$files/target"
settings=()
[ "$level" -lt 6 ] || settings=(--set "SPIKE_NEXUS_BACKUP_TARGET=$files/target" --set SPIKE_BACKUP_CONTINUOUS=true)
# A data directory keeps its ports. These lie below the range of outgoing connections.
start "$old" "$files/data" --port 25643 "${settings[@]}"
{
  [ "$level" -lt 3 ] || eventually has_token
  "$old" operator rotate root "${yes[@]}"
  eventually as_recover "$old" operator recover --dir "$files/shards"
  store_secrets
  [ "$level" -lt 3 ] || store_tenants
  [ "$level" -lt 4 ] || LEVEL=$level scripts/test/upgrade-records.sh store "$old" "$files" shop
  [ "$level" -lt 3 ] || "$old" operator backup save "$files/backup"
  [ "$level" -lt 3 ] || export_tenant
  "$old" audit key > "$files/log.key"
  "$old" audit prove 3 > "$files/proof"
  "$old" audit checkpoint > "$files/checkpoint"
  [ "$level" -lt 6 ] || eventually is_shipped
  # The next release then has to replay the end of the Raft log.
  "$old" dev kill "$data_flag" "$data" nexus-1
} > "$work/steps"
stop

# Tokens and the development CA expire, and nothing reads the other files.
rm -rf "$files"/data/{ca.pem,logs} "$files"/records-shop/{tokens,gnupg,backup}
mkdir -p "${fixture%/*}"
tar -C "$files" --exclude=LOG --exclude='LOG.old.*' --exclude='*.sock' --sort=name --owner=0 --group=0 -cJf "$fixture" .
rm -r "$work"
du -h "$fixture"

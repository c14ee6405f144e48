#!/usr/bin/env bash
# Stores one record of every kind in a new tenant of a development cluster, or checks that they all still work. The scenario upgrade-held
# uses it to prove that a release can use what this checkout wrote during a hold, and the fixtures of the releases have these records.
# Extend it when a release adds a kind. LEVEL leaves out the kinds of higher feature levels.
# Usage: scripts/test/upgrade-records.sh store|read LAUNCHER DIRECTORY TENANT      with the variables of 'spike dev env'
# The cluster's data directory is DIRECTORY/data, and the cluster needs a backup target.
set -euo pipefail
shopt -s inherit_errexit

spike=$2 data=$3/data files=$3/records-$4 tenant=$4
secret=tenants/$tenant/db

fail() { echo "records of $tenant: $*" >&2; exit 1; }
vault() { # token, path, arguments of curl...
  curl -sS --retry 3 --cacert "$VAULT_CACERT" -H "X-Vault-Token: $1" -H "X-Vault-Namespace: $tenant" "$VAULT_ADDR/v1/$2" "${@:3}"
}
field() { sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p" | grep . || fail "the response has no $1"; }
expect() { # text, command...
  local actual
  actual=$("${@:2}")
  [[ $actual == *"$1"* ]] || fail "expected '$1' in: $actual"
}

base64url() { basenc -w0 --base64url | tr -d =; }
jwt() { # person, issuer (default: sso)
  local signed
  signed=$(printf '{"alg":"RS256"}' | base64url).$(
    printf '{"iss":"https://%s.example.org","aud":"spike","sub":"id-%s","name":"%s","groups":["dev"],"iat":%d,"exp":4070908800}' \
      "${2-sso}" "$1" "$1" "$EPOCHSECONDS" | base64url)
  echo "$signed.$(printf %s "$signed" | openssl dgst -sha256 -sign "$files/key" | base64url)"
}
log_in_with() { vault '' auth/sso/login -d "{\"role\":\"default\",\"jwt\":\"$1\"}"; }
log_in() { log_in_with "$(jwt "$1")"; }

has_level() { [ "${LEVEL:-$1}" -ge "$1" ]; }

register_holder() {
  mkdir -m 700 "$files/gnupg"
  local -x GNUPGHOME=$files/gnupg
  gpg --batch --quiet --passphrase '' --quick-generate-key "$tenant@example.org" future-default default never
  gpg --export | as_recover "$spike" operator holders add "holder-$tenant" -
  gpgconf --kill all
}
as_recover() { "$spike" dev as --data-dir "$data" spiffe://spike.ist/spike/pilot/role/recover -- "$@"; }

store_records() {
  mkdir -p "$files/tokens"
  "$spike" tenant create "$tenant"
  "$spike" secret put "$secret" password=stored
  "$spike" secret put "$secret-bound" password=bound --type workload --spiffe-id "spiffe://spike.ist/tenant/$tenant/web" --label "app=$tenant"
  "$spike" mount put kv --tenant "$tenant"
  openssl genrsa -out "$files/key" 2048
  openssl pkey -in "$files/key" -pubout -out "$files/public-key"
  "$spike" auth issuer create jobs --tenant "$tenant" --issuer https://jobs.example.org --audience spike --keys "$files/public-key" \
    --spiffe-id "/tenant/$tenant/jobs/{sub}" --bound-claim name=build
  has_level 5 || return 0

  "$spike" secret rotation set "$secret" --key password --every 3650d
  vault "$VAULT_TOKEN" transit/encrypt/orders -d '{"plaintext":"aGk="}' | field ciphertext > "$files/ciphertext"
  vault "$VAULT_TOKEN" transit/keys/orders/rotate -f -X POST
  "$spike" auth issuer create approle --approle --tenant "$tenant"
  "$spike" auth role put approle web --tenant "$tenant" --spiffe-id "/tenant/$tenant/web" --role-id web
  "$spike" auth secret-id create approle web --tenant "$tenant" > "$files/secret-id"
  "$spike" auth issuer create sso --tenant "$tenant" --issuer https://sso.example.org \
    --audience spike --keys "$files/public-key" --subject-claim name --groups-claim groups --spiffe-id "/tenant/$tenant/people/{name}" --bound-claim groups=dev
  "$spike" policy create --name "$tenant" --group "tenants/$tenant/sso:dev" --path-pattern "^$secret\$" --permissions read
  log_in ann | field client_token > "$files/tokens/ann"
  log_in bob | field client_token > "$files/tokens/bob"
  # With 9, the block is stored, but its report is incomplete.
  "$spike" auth block "tenants/$tenant/sso:bob" || [ $? = 9 ]
  has_level 6 || return 0

  "$spike" mount put flat / --type kv1 --tenant "$tenant"
  log_in eve | field client_token > "$files/tokens/eve"
  "$spike" auth revoke-tokens "tenants/$tenant/sso:eve"
  "$spike" incident open "tenants/$tenant/sso:bob" --tenant "$tenant" --reason upgrade || [ $? = 9 ]
  has_level 7 || return 0

  "$spike" auth block "spiffe://spike.ist/tenant/$tenant/stolen" || [ $? = 9 ]
  jwt dan > "$files/dan"
  log_in_with "$(< "$files/dan")" | field client_token
  "$spike" auth revoke-tokens "tenants/$tenant/sso:dan" --refuse-earlier-jwts
  "$spike" auth issuer create ci --tenant "$tenant" --issuer https://ci.example.org --audience spike --keys "$files/public-key" --default-role build
  "$spike" secret put "$secret-leaked" "API_KEY=sk_3VbN8cTz5HwY_$tenant"
  "$spike" incident open --tenant "$tenant" --value - --reason "leak in $tenant" <<< "sk_3VbN8cTz5HwY_$tenant" > "$files/incident" || [ $? = 9 ]
  "$spike" access grant "spiffe://spike.ist/tenant/$tenant/jobs/id-build" "$secret" --as reader
  register_holder
  "$spike" operator backup save "$files/backup"
}

# Only a running upgrade has these. A fixture outlives its tokens, and has a backup of its own.
read_tokens_and_backup() {
  expect stored vault "$(< "$files/tokens/ann")" secret/data/db
  expect 'permission denied' vault "$(< "$files/tokens/bob")" secret/data/db
  expect 'permission denied' vault "$(< "$files/tokens/eve")" secret/data/db
  "$spike" operator backup inspect "$files/backup"
}

read_records() {
  local job ann
  [ ! -d "$files/tokens" ] || read_tokens_and_backup
  expect "$secret-bound" "$spike" secret list -l "app=$tenant"
  expect kv "$spike" mount list --tenant "$tenant"
  job=$(vault '' auth/jobs/login -d "{\"role\":\"default\",\"jwt\":\"$(jwt build jobs)\"}" | field client_token)
  has_level 5 || return 0

  ann=$(log_in ann | field client_token)
  expect stored vault "$ann" secret/data/db
  expect errors log_in bob
  expect client_token vault '' auth/approle/login -d "{\"role_id\":\"web\",\"secret_id\":\"$(< "$files/secret-id")\"}"
  expect aGk= vault "$VAULT_TOKEN" transit/decrypt/orders -d "{\"ciphertext\":\"$(< "$files/ciphertext")\"}"
  expect "$secret" "$spike" secret rotation list
  expect bob "$spike" auth issuer get sso --tenant "$tenant"
  has_level 6 || return 0

  expect stored vault "$ann" flat/db
  expect "$tenant/sso:bob" "$spike" incident list --all
  has_level 7 || return 0

  expect "$tenant/stolen" "$spike" auth blocked-ids
  expect errors log_in_with "$(< "$files/dan")"
  expect build "$spike" auth issuer get ci --tenant "$tenant"
  expect "$secret-leaked#API_KEY" "$spike" incident get "$(sed -nE 's/^Incident ([^ ]+) .*/\1/p' "$files/incident")"
  expect stored vault "$job" secret/data/db
  expect "holder-$tenant" "$spike" operator holders list
}

"$1_records" > /dev/null

#!/usr/bin/env bash
# Stores one record of every kind in a new tenant of a development cluster, or checks that they all still work. The scenario upgrade-held
# uses it to prove that a release can use what this checkout wrote during a hold. Extend it when a release adds a kind.
# Usage: scripts/test/upgrade-records.sh store|read LAUNCHER DIRECTORY TENANT      with the variables of 'spike dev env'
set -euo pipefail
shopt -s inherit_errexit

spike=$2 files=$3/records-$4 tenant=$4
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
log_in() { # person
  local signed
  signed=$(printf '{"alg":"RS256"}' | base64url).$(
    printf '{"iss":"https://sso.example.org","aud":"spike","sub":"id-%s","name":"%s","groups":["dev"],"iat":%d,"exp":%d}' \
      "$1" "$1" "$EPOCHSECONDS" $((EPOCHSECONDS + 600)) | base64url)
  vault '' auth/sso/login -d "{\"role\":\"default\",\"jwt\":\"$signed.$(printf %s "$signed" | openssl dgst -sha256 -sign "$files/key" | base64url)\"}"
}

has_level_6() { [[ $("$spike" version) != *v0.2.* ]]; }

store_records() {
  mkdir "$files"
  "$spike" secret put "$secret" password=stored
  "$spike" secret rotation set "$secret" --key password --every 30d
  "$spike" mount put kv --tenant "$tenant"
  vault "$VAULT_TOKEN" transit/encrypt/orders -d '{"plaintext":"aGk="}' | field ciphertext > "$files/ciphertext"
  vault "$VAULT_TOKEN" transit/keys/orders/rotate -f -X POST
  "$spike" auth issuer create approle --approle --tenant "$tenant"
  "$spike" auth role put approle web --tenant "$tenant" --spiffe-id "/tenant/$tenant/web" --role-id web
  "$spike" auth secret-id create approle web --tenant "$tenant" > "$files/secret-id"
  openssl genrsa -out "$files/key" 2048
  openssl pkey -in "$files/key" -pubout | "$spike" auth issuer create sso --tenant "$tenant" --issuer https://sso.example.org \
    --audience spike --keys - --subject-claim name --groups-claim groups --spiffe-id "/tenant/$tenant/people/{name}" --bound-claim groups=dev
  "$spike" policy create --name "$tenant" --group "tenants/$tenant/sso:dev" --path-pattern "^$secret\$" --permissions read
  log_in ann | field client_token > "$files/ann"
  log_in bob | field client_token > "$files/bob"
  # With 9, the block is stored, but its report is incomplete.
  "$spike" auth block "tenants/$tenant/sso:bob" || [ $? = 9 ]
  if has_level_6; then
    "$spike" mount put flat / --type kv1 --tenant "$tenant"
    log_in eve | field client_token > "$files/eve"
    "$spike" auth revoke-tokens "tenants/$tenant/sso:eve"
    "$spike" incident open "tenants/$tenant/sso:bob" --tenant "$tenant" --reason upgrade || [ $? = 9 ]
  fi
  "$spike" operator backup save "$files/backup"
}

read_records() {
  expect stored vault "$(< "$files/ann")" secret/data/db
  expect 'permission denied' vault "$(< "$files/bob")" secret/data/db
  expect client_token log_in ann
  expect errors log_in bob
  expect client_token vault '' auth/approle/login -d "{\"role_id\":\"web\",\"secret_id\":\"$(< "$files/secret-id")\"}"
  expect aGk= vault "$VAULT_TOKEN" transit/decrypt/orders -d "{\"ciphertext\":\"$(< "$files/ciphertext")\"}"
  expect kv "$spike" mount list --tenant "$tenant"
  expect "$secret" "$spike" secret rotation list
  expect bob "$spike" auth issuer get sso --tenant "$tenant"
  if has_level_6; then
    expect stored vault "$(< "$files/ann")" flat/db
    expect 'permission denied' vault "$(< "$files/eve")" secret/data/db
    expect "$tenant/sso:bob" "$spike" incident list --all
  fi
  "$spike" operator backup inspect "$files/backup"
}

"$1_records" > /dev/null

#!/usr/bin/env bash
# Tests unmodified Vault clients against a development cluster: the vault or bao command (VAULT_BIN), hvac, node-vault,
# consul-template (CONSUL_TEMPLATE_BIN) and the Vault provider of External Secrets Operator. A missing client is downloaded.
# Everything runs on loopback. Exits with 1 when a client fails, or cannot be installed.
set -euo pipefail
cd "$(dirname "$0")/.."

work=$(mktemp -d "${TMPDIR:-/tmp}/vault-clients.XXXXXX")
cluster=
finish() {
  [ -z "$cluster" ] || { kill -TERM "$cluster" && wait "$cluster"; } 2> /dev/null || true
  rm -rf "$work"
}
trap finish EXIT
tools=$PWD/target/tools
failed=0
without() { echo "$1: not installed and could not be downloaded"; failed=1; }
wrong() { echo "$1: FAILED"; failed=1; }

./spike dev --data-dir "$work/data" --port "${SPIKE_DEV_PORT:-18443}" > "$work/dev.txt" 2>&1 &
cluster=$!
for _ in $(seq 180); do
  grep -q '^ready' "$work/dev.txt" && break
  kill -0 "$cluster" 2> /dev/null || { cat "$work/dev.txt" >&2; exit 1; }
  sleep 1
done
eval "$(./spike dev env --data-dir "$work/data")"
: "${VAULT_TOKEN:?}"
# Clients trust only the cluster's CA; downloads use the machine's own network settings.
client() { HOME=$work NODE_EXTRA_CA_CERTS=$VAULT_CACERT SSL_CERT_FILE=$VAULT_CACERT "$@"; }

# The command: versions, check-and-set, patch, deleted newest version, names with spaces and %.
vault=${VAULT_BIN:-$(command -v bao || command -v vault || true)}
if [ -z "$vault" ] && command -v micromamba > /dev/null && micromamba create -y -p "$work/conda" -c conda-forge vault > "$work/conda.txt" 2>&1; then
  vault=$work/conda/bin/vault
fi
fails() { if "$@" > /dev/null 2>&1; then echo "$* should have failed" >&2; return 1; fi; }
command_works() {
  "$vault" status > /dev/null
  "$vault" kv put secret/cli/x a=1 > /dev/null
  "$vault" kv put -cas=1 secret/cli/x a=2 b.c=3 > /dev/null
  fails "$vault" kv put -cas=1 secret/cli/x a=3
  "$vault" kv patch secret/cli/x d=4 > /dev/null
  [ "$("$vault" kv get -field=b.c secret/cli/x)" = 3 ]
  [ "$("$vault" kv get -version=1 -field=a secret/cli/x)" = 1 ]
  "$vault" kv delete secret/cli/x > /dev/null
  "$vault" kv get secret/cli/x | grep -q deletion_time
  "$vault" kv undelete -versions=3 secret/cli/x > /dev/null
  "$vault" kv rollback -version=1 secret/cli/x > /dev/null
  "$vault" kv metadata put -custom-metadata=owner=me secret/cli/x > /dev/null
  "$vault" kv metadata get secret/cli/x | grep -q owner
  "$vault" kv put 'secret/cli/with space/100%' a=1 > /dev/null
  [ "$("$vault" kv get -field=a 'secret/cli/with space/100%')" = 1 ]
  [ "$("$vault" kv list -format=json secret/cli | tr -d ' \n')" = '["withspace/","x"]' ]
  "$vault" kv metadata delete secret/cli/x > /dev/null
  fails "$vault" kv get secret/cli/x
}
if [ -z "$vault" ]; then
  without "vault or bao"
else
  # Inside a condition, the shell would continue after a failing command.
  set +e
  (set -e; export HOME=$work; command_works)
  status=$?
  set -e
  if [ $status = 0 ]; then
    echo "$("$vault" version | head -1): all checks passed"
  else
    wrong "$("$vault" version | head -1)"
  fi
fi

if python3 -c 'import hvac' 2> /dev/null; then
  client python3 scripts/test/clients/vault-clients.py || wrong hvac
elif python3 -m venv "$work/python" && "$work/python/bin/pip" -q install hvac > "$work/pip.txt" 2>&1; then
  client "$work/python/bin/python" scripts/test/clients/vault-clients.py || wrong hvac
else
  without hvac
fi

if [ -d "$tools/node/node_modules/node-vault" ] || npm install --silent --ignore-scripts --prefix "$tools/node" node-vault; then
  NODE_PATH=$tools/node/node_modules client node scripts/test/clients/vault-clients.cjs || wrong node-vault
else
  without node-vault
fi

template=${CONSUL_TEMPLATE_BIN:-$(command -v consul-template || true)}
if [ -z "$template" ] && { [ -x "$tools/bin/consul-template" ] || GOBIN=$tools/bin go install github.com/hashicorp/consul-template@v0.41.4; }; then
  template=$tools/bin/consul-template
fi
if [ -z "$template" ]; then
  without consul-template
else
  ./spike secret put template/db 'password=s3 cret' > /dev/null
  printf '{{ with secret "secret/data/template/db" }}{{ .Data.data.password }}{{ end }}' > "$work/in.tpl"
  client "$template" -once -vault-renew-token=false -vault-retry-attempts=3 -template "$work/in.tpl:$work/out.txt" 2> "$work/template.txt" || true
  if [ "$(cat "$work/out.txt" 2> /dev/null)" = 's3 cret' ]; then
    echo "$("$template" -version 2>&1 | head -1): rendered a secret written by the spike command"
  else
    cat "$work/template.txt" >&2
    wrong consul-template
  fi
fi

# The operator's own code takes minutes to resolve and compile, so the result is kept.
operator=$tools/external-secrets
mkdir -p "$operator"
cp scripts/test/clients/vault-clients.go "$operator/main.go"
cat > "$work/go.mod" << 'EOF'
module clients

go 1.24.2

require (
	github.com/external-secrets/external-secrets v0.16.2
	github.com/spiffe/go-spiffe/v2 v2.5.0
)
EOF
# Go completes its copy of the file.
cmp -s "$work/go.mod" "$operator/requested" || tee "$operator/requested" < "$work/go.mod" > "$operator/go.mod"
if go -C "$operator" build -mod=mod -o client .; then
  client "$operator/client" || wrong "the Vault provider of External Secrets Operator"
else
  without "the Vault provider of External Secrets Operator"
fi
exit $failed

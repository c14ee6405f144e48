#!/usr/bin/env bash
# Checks under QEMU that SPIKE runs on the oldest x86-64-v2 processor, which has no AVX and no AES instructions.
# Usage: scripts/test/x86-64-v2.sh           start the checkout's CLI and server from their AOT caches; takes seconds
#        scripts/test/x86-64-v2.sh FILE      also run a node with RocksDB and native TLS, from an archive (.tar.gz) or an image (.tar)
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
fail() { echo "x86-64-v2: $*" >&2; exit 1; }

if [ "$(uname -m)" != x86_64 ]; then
  echo 'x86-64-v2: skipped, because this machine builds for another architecture'
  exit 0
fi
command -v qemu-x86_64 > /dev/null || fail 'qemu-x86_64 is missing; install qemu-user'
package=${1:+$(realpath "$1")}
work=$(mktemp -d)
dev=
trap '[ -z "$dev" ] || { kill "$dev" && wait "$dev"; } || true; rm -rf "$work"' EXIT
cd "$work"

# Writes program $2, which emulates the JVM $1. The JVM fails if it cannot use its cache, which would make this test pass without reason.
emulate() {
  cat > "$2" << EOF
#!/usr/bin/env bash
[[ "\$*" != *-XX:AOTCache=* ]] || set -- -XX:AOTMode=on "\$@"
SPIKE_NEXUS_TOKEN_LISTENER_TLS=native exec qemu-x86_64 -cpu Nehalem ${1@Q} "\$@"
EOF
  chmod +x "$2"
}

mkdir files
case $package in
  '')
    dist=$root/cli/target/dist spike=$root/spike
    IFS= read -r java < "$dist/java"
    mkdir files/bin
    ln -s "${java}c" files/bin
    cp "${java%/bin/java}/release" files
    emulate "$java" files/bin/java
    export JAVA_HOME=$work/files SPIKE_BUILD=never
    ;;
  *.tar.gz)
    tar -C files --strip-components=1 -xzf "$package"
    dist=$work/files
    ;;
  *)
    tar -xOf "$package" manifest.json | python3 -c 'import json, sys; print(*json.load(sys.stdin)[0]["Layers"], sep="\n")' |
      while read -r layer; do tar -xf "$package" "$layer" && tar -C files --exclude='dev/*' -xf "$layer"; done
    dist=$work/files/opt/spike
    ;;
esac
if [ -n "$package" ]; then
  spike=$dist/bin/spike
  mv "$dist"/runtime/bin/java{,.native}
  emulate "$dist"/runtime/bin/java{.native,}
fi
for cache in spike server keeper; do
  [ -s "$dist/$cache.aot" ] || fail "$dist has no $cache.aot to test"
done

"$spike" version
"$spike" nexus --help > help.txt || fail "the server did not start: $(cat help.txt)"

if [ -n "$package" ]; then
  unset SPIFFE_ENDPOINT_SOCKET SPIKE_ADDR SPIKE_NEXUS_API_URL SPIKE_TOKEN SPIKE_CONTEXT VAULT_ADDR VAULT_TOKEN
  export HOME=$work XDG_CONFIG_HOME=$work SPIKE_HTTP_CLIENT_TIMEOUT=2m SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1
  "$spike" dev --nodes 1 --keepers 1 --port 21000 > dev.log 2>&1 &
  dev=$!
  until grep -sqx ready dev.log; do
    if ! kill -0 "$dev" 2> /dev/null || [ $SECONDS -gt 900 ]; then fail "'spike dev' did not become ready: $(cat dev.log)"; fi
    sleep 1
  done
  "$spike" secret put app/db password=s3cret
  # The restart makes RocksDB write its tables and read them again.
  "$spike" dev stop nexus-1
  "$spike" dev start nexus-1
  [ "$("$spike" secret get app/db password)" = s3cret ] || fail 'the secret did not survive a restart'
  eval "$("$spike" dev env)"
  curl -sSf --noproxy '*' --cacert "$VAULT_CACERT" -H @- "$VAULT_ADDR/v1/secret/data/app/db" <<< "X-Vault-Token: $VAULT_TOKEN" |
    grep -q s3cret || fail 'the token listener did not return the secret'
  grep -rqs 'the token listener uses BoringSSL' .spike || fail 'the token listener did not use native TLS'
fi
echo 'x86-64-v2: passed'

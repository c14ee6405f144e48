#!/usr/bin/env bash
# Bundles src/main/web into target/classes. Maven runs this after it has unpacked Preact and esbuild.
# Usage: nexus/console/bundle.sh [PLATFORM]      Java's os.name and os.arch
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

# Unpacks esbuild for platform $1 from the npm registry, if its SHA-256 is $2. Maven Central has it only for Linux on x86-64.
download() {
  local directory=target/esbuild-$1-$version registry=${npm_config_registry:-https://registry.npmjs.org} sha256=(shasum -a 256)
  esbuild=$directory/package/bin/esbuild
  [ ! -f "$directory/complete" ] || return 0
  ! command -v sha256sum > /dev/null || sha256=(sha256sum)
  mkdir -p "$directory"
  curl -fsSL --retry 3 -o "$directory/archive" "${registry%/}/@esbuild/$1/-/$1-$version.tgz" || return
  if [[ $("${sha256[@]}" < "$directory/archive") != "$2 "* ]]; then
    echo "console: the download of esbuild $version for $1 does not have the SHA-256 in nexus/console/bundle.sh" >&2
    exit 1
  fi
  tar -C "$directory" -xzf "$directory/archive" && touch "$directory/complete"
}

find_esbuild() {
  case $platform in
    'Linux amd64' | 'Linux x86_64') esbuild=target/webjars/esbuild && chmod +x "$esbuild" ;;
    'Linux aarch64') download linux-arm64 a96dbfa41d3ef5dbd1ef22b1c10d5187be9267e86093a870f06402a7ec931596 ;;
    'Mac OS X aarch64' | 'Darwin arm64') download darwin-arm64 1980cde09749094452b20d36ff267585ccb3f72749c7bc97291cd9996ccf5a2a ;;
    'Mac OS X x86_64' | 'Darwin x86_64') download darwin-x64 abb6a7a895aaf2cc0df36fecc3bf0042479ffec51a643a056d54e9109f27db55 ;;
    *) false ;;
  esac
}

platform=${1:-$(uname -sm)}
version=$(sed -n 's|.*<esbuild.version>\(.*\)<.*|\1|p' pom.xml)
if ! find_esbuild && ! esbuild=$(command -v esbuild); then
  echo "console: cannot download esbuild for $platform; put it on PATH, as with 'npm install -g esbuild@$version'" >&2
  exit 1
fi

site=target/classes/io/spike/console/site
mkdir -p "$site"
"$esbuild" src/main/web/main.tsx --bundle --minify --format=esm --target=es2022 --log-level=warning \
  --banner:js="/*! Includes Preact. $(cat target/webjars/preact/LICENSE) */" > target/main.js
# An unchanged file keeps its time, so that the jar and the AOT caches stay valid.
cmp -s target/main.js "$site/main.js" || cp target/main.js "$site/main.js"

#!/usr/bin/env bash
# Bundles src/main/web into target/classes. Maven runs this after it has unpacked Preact and esbuild.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

if [ "$(uname -sm)" = 'Linux x86_64' ]; then
  esbuild=target/webjars/esbuild
  chmod +x "$esbuild"
elif ! esbuild=$(command -v esbuild); then
  echo "console: on $(uname -sm), the build needs esbuild on PATH" >&2
  exit 1
fi

site=target/classes/io/spike/console/site
mkdir -p "$site"
"$esbuild" src/main/web/main.tsx --bundle --minify --format=esm --target=es2022 --log-level=warning \
  --banner:js="/*! Includes Preact. $(cat target/webjars/preact/LICENSE) */" > target/main.js
# An unchanged file keeps its time, so that the jar and the AOT caches stay valid.
cmp -s target/main.js "$site/main.js" || cp target/main.js "$site/main.js"

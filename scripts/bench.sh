#!/usr/bin/env bash
# Runs a benchmark. 'scripts/bench.sh --help' lists them; see docs/contributing/benchmarks.md.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
dist=$root/cli/target/dist
bench=$root/tools/bench/target/dist
platform=portable
[[ $OSTYPE != linux* || ${SPIKE_PLATFORM-} == portable ]] || platform=linux

# The launcher builds what is missing or outdated, including the benchmarks.
"$root/spike" --version > /dev/null < /dev/null
# shellcheck disable=SC2086 # options are words
exec "$(< "$dist/java")" "@$bench/bench.flags" "@$dist/$platform.flags" ${SPIKE_JVM_OPTIONS-} "-Dspike.launcher=$root/spike" \
  -cp "$dist/lib/*:$bench/lib/*" io.spike.bench.Bench "$@"

#!/usr/bin/env bash
# Builds this checkout, and checks that a release of the same commit has the same jars, byte for byte: those of the archive and those
# of the Maven repository. The manual must be the same too. Use the release's JDK, which its bill of materials names, and a fresh clone.
# Usage: scripts/reproduce.sh [DIRECTORY]      the output of scripts/release.sh; default: target/release
set -euo pipefail
umask 022

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
release=$(realpath -e "${1:-$root/target/release}")
architecture=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{released,built/{sync,rotator}}

tar -C "$work/released" -xzf "$release"/spike-*-linux-"$architecture".tar.gz --strip-components=1 --exclude='*/runtime/*' --wildcards '*.jar'
tar -C "$work/released" -xzf "$release"/spike-maven-repository-*.tar.gz
tar -C "$work/released" -xzf "$release"/spike-manual-*.tar.gz

"$root/scripts/release/manual.sh" "$work" > /dev/null
tar -C "$work/built" -xzf "$work"/spike-manual-*.tar.gz
SPIKE_PACKAGE_JAVADOC=yes "$root/spike" package --repository "$work/built"
cp -r "$root/cli/target/dist/lib" "$work/built"
cp -r "$root/controllers/sync/target/dist/lib" "$work/built/sync"
cp -r "$root/controllers/rotator/target/dist/lib" "$work/built/rotator"

cd "$work"
diff -rq --exclude='*.sha1' released built || { echo "reproduce: the release differs from this checkout's build" >&2; exit 1; }
echo "the manual and all $(find built -name '*.jar' | wc -l) jars are the same, including the $(find built -name 'spike-*.jar' | wc -l) built from source"

#!/usr/bin/env bash
# Builds the manual's site as spike-manual-VERSION.tar.gz, whose bytes depend only on the sources. Requires Node.js 20 and GNU tar.
# Usage: scripts/release/manual.sh DIRECTORY
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
[ $# = 1 ] || { echo "Usage: scripts/release/manual.sh DIRECTORY" >&2; exit 1; }
to=$(realpath -e "$1")
# scripts/version.py needs Git, but a release builds from exported sources.
name=spike-manual-$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml")
timestamp=$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)<.*|\1|p' "$root/pom.xml")

cd "$root/tools/site"
npm ci --loglevel=error --ignore-scripts --no-audit --no-fund --prefer-offline
npm run --silent build
tar -C target --format=gnu --sort=name --mtime="$timestamp" --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX \
  --transform="s/^manual/$name/" -c manual | gzip -9n > "$to/$name.tar.gz"

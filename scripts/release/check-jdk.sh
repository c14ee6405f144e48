#!/usr/bin/env bash
# Fails if a JDK is over four months old. Security updates appear every three months, and users cannot update a bundled runtime.
# Usage: scripts/release/check-jdk.sh JDK-DIRECTORY
set -euo pipefail

fail() { echo "release: $*" >&2; exit 1; }

jdk=${1:?name the directory of a JDK}
released=$(sed -n 's/^JAVA_VERSION_DATE="\([0-9]\{4\}-[0-9][0-9]-[0-9][0-9]\)"$/\1/p' "$jdk/release")
[ -n "$released" ] || fail "$jdk/release has no JAVA_VERSION_DATE, so the age of that JDK is unknown; use another"
[[ ! $released < $(date -u -d '4 months ago' +%F) ]] ||
  fail "the JDK in $jdk is from $released, over four months ago; use the current update, also in .github/java-version, or add --trial"

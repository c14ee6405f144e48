#!/usr/bin/env bash
# Runs the tests of `mvn verify` that use real processes. They need nothing of Linux.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/../.."

./spike version
# The last two properties keep the distribution and its AOT caches.
mvn -B -pl chaos-tests -am verify -DskipUnitTests -Dit.test='io.spike.chaos.*IT' -Dfailsafe.failIfNoSpecifiedTests=false -Dmaven.clean.skip -Dexec.skip

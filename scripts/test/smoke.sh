#!/usr/bin/env bash
# Runs the tests of `mvn verify` that use real processes, and the README's incident. They need nothing of Linux.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/../.."

./spike version
# The last two properties keep the distribution and its AOT caches.
mvn -B -pl chaos-tests -am verify -DskipUnitTests -Dtier.packaging=readme -Dit.test='io.spike.chaos.*IT' -Dfailsafe.failIfNoSpecifiedTests=false -Dmaven.clean.skip -Dexec.skip

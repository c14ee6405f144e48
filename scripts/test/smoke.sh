#!/usr/bin/env bash
# Runs the basic tests on real processes, and the README's incident. They need nothing of Linux.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/../.."

./spike version
# The last two properties keep the distribution and its AOT caches.
mvn -B -pl chaos-tests -am verify -Dtier.default='core | smoke' -Dtier.packaging=guides -Dspike.guide=README -Dit.test='io.spike.chaos.*IT' -Dfailsafe.failIfNoSpecifiedTests=false -Dmaven.clean.skip -Dexec.skip

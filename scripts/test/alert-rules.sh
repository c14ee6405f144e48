#!/usr/bin/env bash
# Checks the alert rules in deploy/monitoring and runs their tests with promtool. If promtool is not on PATH, downloads the
# distribution's package with apt-get and uses it without installing it.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
promtool=$(command -v promtool || true)
if [ -z "$promtool" ]; then
  kept=$root/target/prometheus
  promtool=$kept/usr/bin/promtool
  if [ ! -x "$promtool" ]; then
    mkdir -p "$kept"
    cd "$kept"
    apt-get download prometheus > /dev/null
    dpkg-deb -x prometheus_*.deb .
  fi
fi
cd "$root/deploy/monitoring"
"$promtool" check rules alerts.yml
"$promtool" test rules alerts-test.yml alerts-days-test.yml

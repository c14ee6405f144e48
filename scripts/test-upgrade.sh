#!/usr/bin/env bash
# Tests the upgrade from the previous release, which it builds once, on real processes. scripts/test-old-data.sh covers stored data.
#   - A cluster with unsafe settings is upgraded by the steps in the changelog.
#   - The release's CLI works against this checkout.
#   - Three nodes are upgraded, rolled back and upgraded again under load, without a failed write.
# Usage: scripts/test-upgrade.sh [--quick]      --quick: skip the rolling upgrade and the rollback
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
[[ $* =~ ^(--quick)?$ ]] || { echo 'Usage: scripts/test-upgrade.sh [--quick]' >&2; exit 1; }
. scripts/release/releases.sh
checkout=$(build_release "$(previous_release)")
old=$checkout/spike
. scripts/test/dev-cluster.sh
. scripts/test/upgrade-unsafe-settings.sh
release=$(previous_release)

use_previous_cli() {
  "$old" secret put shop/by-old-cli password=written
  expect written as $web "$old" secret get shop/by-old-cli password
  shows shop/by-old-cli "$old" secret list shop/
  shows glob "$old" policy list
  expect plaintext "$old" cipher decrypt < <(echo plaintext | "$old" cipher encrypt)
  "$old" status
}

start "$old" "$work/data"
store_unsafe_settings > "$work/steps" 2>&1
stop
start "$new" "$work/data"
follow_upgrade_steps >> "$work/steps"
echo "$release: its unsafe settings are repaired by the upgrade steps"
use_previous_cli >> "$work/steps"
stop
echo "$release: its CLI works"

if [ $# = 0 ]; then
  result=$(RELEASED=$checkout HOLD=10 examples/what-happens-when.sh upgrade-half-way) || fail "$result"
  echo "$release: $result"
fi
rm -r "$work"

#!/usr/bin/env bash
# Checks that the current commit may be released, and stops at the first failure. Requires root on Debian 12 and a clean working tree.
# Usage: scripts/release-check.sh [STEP...]      run these steps; default: all
#        scripts/release-check.sh --passed       run nothing, and fail unless every step has passed on this commit
# Exit codes: 0 passed, 1 a step failed or is missing, 2 the check could not start.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/test/steps.sh

steps=(system reads crash partition disk smoke root-key rotation old-data upgrade clients package pods)

# The rate leaves processor time for restarts on two cores.
faults() { scripts/chaos.sh --scenario "$1" --seed 1 --rate 20 --output "$logs/faults"; }
# These servers live for minutes at most, so the optimizing compiler would only take their processor time.
short_lived() { SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1 "$@"; }

step_system() { .ci/run system; }
# The harness sends too few reads to catch a leader that is stale only until it steps down. The integration test catches that.
step_reads() {
  faults isolation
  integration_tests -pl :spike-raft -am -Dit.test=Invariant05LinearizableReadsIT
}
step_crash() { faults crash; }
step_partition() { faults partition; }
step_disk() { faults disk; }
# Adds what the other scenarios lack: a power loss, a fast clock, lost Keepers and a replaced node.
step_smoke() { faults smoke; }
step_root_key() { integration_tests -pl :spike-nexus -am -Pnightly '-Dit.test=RootKeyRotationIT#rotationSurvivesOutageAtEveryStep'; }
step_rotation() {
  integration_tests -pl :spike-rotator -am -Pnightly \
    '-Dit.test=RestoredCopyIT,LeaverOracleIT#nothingThatSheKeptWorksOnceIncidentCloses,RotationOracleIT#statusAgreesWithDatabase'
}
step_old_data() { scripts/compatibility.py; scripts/test-old-data.sh; }
step_upgrade() { short_lived scripts/test-upgrade.sh; }
step_clients() { short_lived scripts/vault-clients.sh; short_lived scripts/go-clients.sh; }
step_package() { SPIKE_TEST_DEBIAN_ROOT=$PWD/target/tools/debian-root scripts/test/first-year.sh; }
# shellcheck disable=SC2119 # it takes Maven options
step_pods() { pod_tests; }

[ "$*" = --passed ] || check_step_names "$@"
commit=$(git rev-parse HEAD)
logs=$PWD/target/release-check/$commit

require_unchanged_commit() {
  local changes
  changes=$(git status --porcelain --untracked-files=normal)
  [ -z "$changes" ] || refuse "the working tree differs from the commit; commit or remove these changes:"$'\n'"$changes"
  [ "$(git rev-parse HEAD)" = "$commit" ] || refuse "the commit changed during the check; run it again"
}

missing_steps() {
  local name
  for name in "${steps[@]}"; do [ -f "$logs/$name.passed" ] || printf ' %s' "$name"; done
}

report() {
  local missing
  missing=$(missing_steps)
  [ -z "$missing" ] || { note "commit $commit has not passed; it still needs 'scripts/release-check.sh$missing'" && return 1; }
  note "commit $commit has passed"
}

require_unchanged_commit
[ "$*" != --passed ] || { report && exit 0; } || exit 1
[ $# -gt 0 ] || set -- "${steps[@]}"
prepare "$@"
for name in "$@"; do rm -f "$logs/$name.passed"; done
for name in "$@"; do
  run_step "$name"
  [ "$result" = passed ] || { report || true; exit 1; }
  require_unchanged_commit
  echo "$commit" > "$logs/$name.passed"
done
note "the steps took $SECONDS s"
report || true

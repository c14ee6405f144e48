#!/usr/bin/env bash
# Runs the long tests that neither CI nor the release check runs. No release waits for them. Requires root on Debian 12.
# Usage: scripts/nightly.sh [STEP...]      default: all; SPIKE_CI_PODS=no leaves out the step pods
# Exit codes: 0 passed, 1 a step failed, 2 the run could not start.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/test/steps.sh

steps=(modules processes histories faults examples machines integrations release pods)
logs=$PWD/target/nightly
tools=$PWD/target/tools

# For tests that compute for minutes, so that optimizing all of their code pays off.
optimized=-Dintegration.test.jvm.flags=-XX:TieredStopAtLevel=4
all_tiers=('-Pslow,faults,packaging,clients,nightly' '-Dtier.default=none() | core')

# A stand-in for AWS KMS.
install_moto() {
  if [ ! -x "$tools/moto/bin/moto_server" ]; then
    python3 -m venv --without-pip "$tools/moto"
    PYTHONPATH='' python3 -m pip --python "$tools/moto/bin/python" install -q 'moto[server]==5.2.7'
  fi
  PATH=$PATH:$tools/moto/bin
}

install_mysql() {
  install_debian_packages mariadb-server-core mariadb-client-core
  # For its password validation plugin.
  unpack_debian_package mariadb-server
  [ -x "$tools/mysql/bin/mysqld" ] || micromamba create -q -y -p "$tools/mysql" -c conda-forge mysql-server
  export SPIKE_TEST_MYSQLD=$tools/mysql/bin/mysqld SPIKE_TEST_MARIADB_PLUGINS=$tools/mariadb-server/usr/lib/mysql/plugin
}

install_keycloak() {
  local version=26.7.3
  export KEYCLOAK_HOME=$tools/keycloak-$version
  [ ! -d "$KEYCLOAK_HOME" ] || return 0
  mvn -B -q -N dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$version:tar.gz" -DoutputDirectory="$tools"
  tar -xzf "$tools/keycloak-quarkus-dist-$version.tar.gz" -C "$tools"
}

# Every test tagged nightly outside chaos-tests. After a failure, Maven continues with the other modules, and the log fails the step.
step_modules() {
  install_moto
  install_mysql
  integration_tests -T1 -pl '!:spike-chaos-tests' -Pnightly $optimized -Dmaven.test.failure.ignore
}

# Every class of chaos-tests that has a nightly test or a larger size. They are named by path, because other modules use the same names.
step_processes() {
  local classes
  install_keycloak
  classes=$(cd chaos-tests/src/test/java && grep -rlE --include='*IT.java' --exclude-dir=kubernetes 'nightly|Scale\.' io | paste -sd ,)
  integration_tests -pl :spike-chaos-tests -am -Dit.test="$classes" "${all_tiers[@]}" \
    -Dspike.chaos.{nightly=true,kills=10,audit-kills=10,rotation-seconds=60,missed-writes=100000,pauses=3,pause-seconds=1260}
}

step_histories() {
  integration_tests -T1 -pl :spike-nexus -am "${all_tiers[@]}" $optimized -Dspike.chaos.nightly=true \
    -Dit.test=RandomHistoryIT,CrashRecoveryIT,DamagedFilesIT,DamagedRaftFilesIT,Invariant05LinearizableReadsIT,CrossTenantMatrixIT \
    -Dspike.property.commands=100000 -Dspike.property.seeds="$(date +%s)" -Dspike.kill.images=20 -Dspike.damage.bits=20 -Dspike.reads.rounds=20
}

# Each scenario once, with a new seed every night.
step_faults() { scripts/chaos.sh --rate 20 --output "$logs/faults"; }
step_examples() { examples/what-happens-when.sh all; }

step_machines() {
  export SPIKE_TEST_DEBIAN_ROOT=$tools/debian-root
  install_conda_package docker-compose docker-compose
  ./spike package
  scripts/test/x86-64-v2.sh target/package/spike-*-linux-*.tar.gz
  scripts/test/machines.sh target/package
  scripts/test/compose.sh target/package
}

step_integrations() {
  scripts/test/vault-import.sh
  scripts/admission-policies.sh gator
  scripts/java21.sh
}

step_release() {
  scripts/release.sh --trial
  deploy/check.sh target/release
  scripts/reproduce.sh target/release
}

step_pods() { pod_tests -Dspike.chaos.nightly=true; }

check_step_names "$@"
[ $# -gt 0 ] || set -- "${steps[@]}"
prepare "$@"
failed=()
for name in "$@"; do
  if [ "$name" = pods ] && [ "${SPIKE_CI_PODS-}" = no ]; then
    note "the pods were NOT TESTED, because SPIKE_CI_PODS is 'no'"
    continue
  fi
  run_step "$name"
  [ "$result" = passed ] || failed+=("$name")
done
[ ${#failed[@]} = 0 ] || { note "failed: ${failed[*]}" && exit 1; }

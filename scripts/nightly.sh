#!/usr/bin/env bash
# Runs the long forms of the fault tests, the benchmarks, the checks against third-party clients and earlier releases, and writes
# target/nightly/report.md. With SPIRE_BIN set, it also runs scripts/spire.sh. Takes more than three hours on two cores.
#
# Usage: scripts/nightly.sh [STEP...]      Runs only the named steps, or else all; --help lists them.
# Exits with 1 if a step failed, and with 2 for an unknown step. Throughput is reported, not enforced.
# shellcheck disable=SC2016 # the report has Markdown code spans
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"
work=$root/target/nightly
report=$work/report.md

steps=(faults long-tests soak soak-docker lost-disks site-lost audit-storage small-disks histories raft-files reads tenant-matrix bench-commands write read backup recovery maintenance growth vault-comparison cold-start vault-clients vault-import alert-rules gatekeeper java21 api upgrade upgrade-faults arm64 release image x86-64-v2 kubernetes what-happens spire)
for name in "$@"; do
  if [ "$name" = --help ]; then
    echo "Usage: scripts/nightly.sh [STEP...]"
    echo "Steps: ${steps[*]}"
    exit 0
  elif ! printf '%s\n' "${steps[@]}" | grep -xF -- "$name" > /dev/null; then
    echo "nightly: unknown step '$name'; use one of: ${steps[*]}" >&2
    exit 2
  fi
done
selected=" build ${*:-${steps[*]}} "

# The report must not show the output of an earlier run.
rm -rf "$work" chaos-tests/target/evidence.txt
mkdir -p "$work"
ran=
failed=

# Runs a step with its output in a file of its name; a failure is noted, and the other steps still run.
step() {
  local name=$1
  shift
  [[ $selected == *" $name "* ]] || return 0
  ran="$ran $name"
  echo "nightly: $name" >&2
  # Failsafe would report the failures of an earlier step again.
  rm -f ./*/target/failsafe-reports/failsafe-summary.xml
  if "$@" > "$work/$name.txt" 2> "$work/$name.err"; then
    return 0
  fi
  failed="$failed $name"
  echo "nightly: $name failed; see $work/$name.txt and $name.err" >&2
}

# Prints file $2 under the heading $1, unless the file is missing or empty.
section() {
  [ -s "$2" ] || return 0
  printf '\n## %s\n\n```\n' "$1"
  cat "$2"
  printf '```\n'
}

# Root can install the third-party programs and mount the file systems that tests fill, so no test may be skipped.
[ "$(id -u)" != 0 ] || . scripts/test-tools.sh

# Runs the integration tests $2 of module $1; further arguments go to Maven.
tests() {
  mvn -B -pl "$1" -am verify -Pslow,faults,packaging,clients,nightly -Dtier.default='none() | core' -Dit.test="$2" -Dfailsafe.failIfNoSpecifiedTests=false "${@:3}"
}

# Only the nightly tests need Keycloak, which is a large download.
with_keycloak() {
  local version=26.7.3 directory=$root/target/tools
  if [ ! -d "$directory/keycloak-$version" ]; then
    mvn -B -q -N dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$version:tar.gz" -DoutputDirectory="$directory" &&
      tar -xzf "$directory/keycloak-quarkus-dist-$version.tar.gz" -C "$directory"
  fi
  KEYCLOAK_HOME=$directory/keycloak-$version "$@"
}

# Only the nightly tests need moto, a stand-in for AWS KMS that takes over 30 seconds to install.
with_moto() {
  local directory=$root/target/tools/moto
  if [ ! -x "$directory/bin/moto_server" ]; then
    python3 -m venv --without-pip "$directory" &&
      PYTHONPATH='' python3 -m pip --python "$directory/bin/python" install -q 'moto[server]==5.2.7'
  fi
  PATH=$PATH:$directory/bin "$@"
}

# Only the nightly tests need MariaDB and MySQL. Debian has no MySQL.
with_mysql() {
  local directory=$root/target/tools/mysql
  if [ "$(id -u)" = 0 ]; then
    install_debian_packages mariadb-server-core mariadb-client-core
    # For its password validation plugin.
    unpack_debian_package mariadb-server
    [ -x "$directory/bin/mysqld" ] || micromamba create -q -y -p "$directory" -c conda-forge mysql-server
  fi
  SPIKE_TEST_MYSQLD=$directory/bin/mysqld SPIKE_TEST_MARIADB_PLUGINS=$root/target/tools/mariadb-server/usr/lib/mysql/plugin "$@"
}

# Uses the files of the step release, or else the image of the step image, if those ran.
kubernetes() {
  if ! scripts/test/kube-node.sh check target/kube; then
    echo 'the Kubernetes tests were not run: this machine cannot run scripts/test/kube-node.sh'
  elif [ -s "$work/release/SHA256SUMS" ]; then
    scripts/kubernetes.sh --release "$work/release" -Dspike.chaos.nightly=true
  elif [ -s "$work/image.tar" ]; then
    scripts/kubernetes.sh --image "$work/image.tar" -Dspike.chaos.nightly=true
  else
    scripts/kubernetes.sh -Dspike.chaos.nightly=true
  fi
}

# Uses the JDK 21 of the step java21, if that has ever run.
release() {
  local arm=() jdk=${SPIKE_TEST_JDK21:-$root/target/tools/jdk21/lib/jvm}
  [ -d "$jdk" ] || jdk=
  [ ! -s "$work/arm64/image.tar" ] || arm=(--include "$work/arm64")
  scripts/release.sh --trial "${arm[@]}" "$work/release" && CLIENT_JAVA_HOME=$jdk deploy/check.sh "$work/release" && scripts/reproduce.sh "$work/release"
}

# Also tests the image of the step image, if that ran.
oldest_processor() {
  ./spike package "$work/package" && scripts/test/x86-64-v2.sh "$work"/package/spike-*-linux-*.tar.gz &&
    { [ ! -s "$work/image.tar" ] || scripts/test/x86-64-v2.sh "$work/image.tar"; }
}

spire() {
  if [ -n "${SPIRE_BIN-}" ]; then scripts/spire.sh; else echo 'SPIRE was not run: SPIRE_BIN is not set'; fi
}

step build ./spike version
step faults with_keycloak tests chaos-tests 'io.spike.chaos.*IT,FaultHarnessIT,!SmallDiskIT' -Dspike.chaos.nightly=true -Dspike.chaos.kills=20 -Dspike.chaos.audit-kills=30 \
  -Dspike.chaos.rotation-seconds=120 -Dspike.chaos.missed-writes=100000 -Dspike.chaos.pauses=3 -Dspike.chaos.pause-seconds=1260
step long-tests with_moto with_mysql mvn -B -pl store,keeper,raft,nexus,cli,sync,rotator,spring-boot-starter -am verify -Pnightly
step soak scripts/chaos.sh --hours 1 --output "$work/soak"
step soak-docker scripts/chaos.sh --hours 1 --backend docker --output "$work/soak"
step audit-storage scripts/chaos.sh --scenario audit-storage --runs 3 --output "$work/soak"
step small-disks tests chaos-tests SmallDiskIT
step lost-disks scripts/chaos.sh --scenario lost-disks --runs 20 --rate 20 --output "$work/soak"
step site-lost scripts/chaos.sh --scenario site-lost --runs 20 --rate 20 --output "$work/soak"
step histories tests store RandomHistoryIT,CrashRecoveryIT,DamagedFilesIT -Dspike.property.commands=100000 \
  -Dspike.property.seeds=1,2,"$(date +%s)" -Dspike.kill.images=20 -Dspike.damage.bits=40
step raft-files tests raft DamagedRaftFilesIT -Dspike.damage.bits=40
step reads tests raft Invariant05LinearizableReadsIT,ReadsDuringNodeReplacementIT -Dspike.reads.rounds=20
step tenant-matrix tests nexus CrossTenantMatrixIT -Dspike.chaos.nightly=true
step bench-commands tests bench AuditCommandIT,MicroCommandIT,ReplayCommandIT
step write ./spike bench write --own --rounds 3
step read ./spike bench read --own
step backup ./spike bench backup
step recovery ./spike bench recovery
step maintenance ./spike bench maintenance
step growth ./spike bench growth --plot "$work/growth.svg"
step vault-comparison ./spike bench vault --rounds 1
step cold-start scripts/cold-start.sh --own 41
step vault-clients scripts/vault-clients.sh
step vault-import scripts/test/vault-import.sh
step alert-rules scripts/test/alert-rules.sh
step gatekeeper scripts/admission-policies.sh gator
step java21 scripts/java21.sh
step api scripts/compare-api.sh
step upgrade scripts/test-upgrade.sh
# The soak upgrades only from the newest release.
step upgrade-faults scripts/chaos.sh --scenario upgrade --upgrade-from 4454067 --output "$work/soak"
step arm64 scripts/test/arm64.sh "$work/arm64"
step release release
step image scripts/release/image.sh "$work/image.tar"
step x86-64-v2 oldest_processor
step kubernetes kubernetes
step what-happens examples/what-happens-when.sh all
step spire spire

grep -s -h -E '^\[(INFO|ERROR|WARNING)\].*Tests run:.*Time elapsed' "$work"/{faults,long-tests,histories,raft-files,reads,tenant-matrix,bench-commands,kubernetes}.txt > "$work/tests.txt" || true
grep -s -h -E '^a (leader|replacement,) ' "$work/reads.txt" > "$work/stale.txt" || true
grep -s -h -E '(was|were) not (built|run): |: not installed and |^[a-z0-9-]+: skipped' "$work"/{vault-clients,vault-import,image,x86-64-v2,kubernetes,what-happens,spire}.txt > "$work/skipped.txt" || true
{
  echo '# The last nightly run'
  echo
  echo "Written by \`scripts/nightly.sh\`. Commit $(git rev-parse --short HEAD 2> /dev/null || echo unknown), $(date -u '+%Y-%m-%d %H:%M') UTC,"
  echo "$(nproc) CPUs ($(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -1)), $(awk '/MemTotal/ {printf "%.0f GB", $2 / 1e6}' /proc/meminfo), Linux $(uname -r),"
  echo "JDK $("$(cat cli/target/dist/java)" -version 2>&1 | sed -n '1s/.*"\(.*\)".*/\1/p')."
  echo
  echo "Steps:$ran."
  echo
  if [ -z "$failed" ]; then echo "No step failed."; else echo "**Failed:$failed.**"; fi
  section 'Skipped' "$work/skipped.txt"
  section 'Faults, on real processes' chaos-tests/target/evidence.txt
  section '`scripts/chaos.sh --hours 1`' "$work/soak.txt"
  section '`scripts/chaos.sh --hours 1 --backend docker`' "$work/soak-docker.txt"
  section '`scripts/chaos.sh --scenario lost-disks --runs 20`' "$work/lost-disks.txt"
  section '`scripts/chaos.sh --scenario site-lost --runs 20`' "$work/site-lost.txt"
  section '`scripts/chaos.sh --scenario audit-storage --runs 3`' "$work/audit-storage.txt"
  section '`examples/what-happens-when.sh all`' "$work/what-happens.txt"
  section 'Reads while leaders are lost' "$work/stale.txt"
  section 'Tests' "$work/tests.txt"
  section '`./spike bench write --own --rounds 3`' "$work/write.txt"
  section '`./spike bench read --own`' "$work/read.txt"
  section '`./spike bench backup`' "$work/backup.txt"
  section '`./spike bench recovery`' "$work/recovery.txt"
  section '`./spike bench maintenance`' "$work/maintenance.txt"
  section '`./spike bench growth`' "$work/growth.txt"
  section '`./spike bench vault --rounds 1`' "$work/vault-comparison.txt"
  section '`scripts/cold-start.sh --own 41`' "$work/cold-start.txt"
  section '`scripts/compare-api.sh`' "$work/api.txt"
  section '`scripts/test-upgrade.sh`' "$work/upgrade.txt"
  section '`scripts/chaos.sh --scenario upgrade --upgrade-from 4454067`' "$work/upgrade-faults.txt"
  section 'ARM64 under emulation' "$work/arm64.txt"
  section 'A trial release' "$work/release.txt"
  section '`scripts/release/image.sh`' "$work/image.txt"
  section '`scripts/vault-clients.sh`' "$work/vault-clients.txt"
  section '`scripts/test/vault-import.sh`' "$work/vault-import.txt"
  section '`scripts/test/alert-rules.sh`' "$work/alert-rules.txt"
  section '`scripts/admission-policies.sh gator`' "$work/gatekeeper.txt"
  section '`scripts/spire.sh`' "$work/spire.txt"
} > "$report"
sed 's/^/nightly: /' "$work/skipped.txt" >&2
echo "nightly: the report is in $report" >&2
[ -z "$failed" ]

# shellcheck shell=bash disable=SC2034,SC2154 # scripts/nightly.sh sources this file, and shares its variables
# The steps of scripts/nightly.sh, in the order in which they run.

# Installs the tools and builds the distribution. A failure here ends the run.
prepare_step() {
  local dist=cli/target/dist java
  # Root can install the third-party programs and mount the file systems that tests fill, so no test may be skipped.
  if [ "$(id -u)" = 0 ] && [ -z "${has_tools-}" ]; then
    . scripts/test-tools.sh
    has_tools=yes
  fi
  # SPIKE_BUILD=never would test the jars of another commit.
  unset SPIKE_BUILD
  # The benchmarks need the AOT caches, which a Maven build can delete or invalidate.
  if [ ! -s $dist/spike.aot ] || [ ! -s $dist/server.aot ] || [ -n "$(find $dist/lib -name '*.jar' -newer $dist/server.aot)" ]; then
    rm -f $dist/built
  fi
  ./spike version > /dev/null || exit 1
  IFS= read -r java < $dist/java
  export JAVA_HOME=${java%/bin/java}
  # Failsafe would report the failures of an earlier step again.
  rm -rf ./*/target/{failsafe-reports,evidence.txt}
}

lacks() { echo "it requires $*" && return 1; }
has_namespaces() { { [ "$(id -u)" = 0 ] && unshare --net --mount true 2> /dev/null; } || lacks 'root, with permission to create namespaces'; }
is_root() { [ "$(id -u)" = 0 ] || lacks root; }
is_x86_64() { [ "$(uname -m)" = x86_64 ] || lacks x86-64; }
is_root_on_debian() { { [ "$(id -u)" = 0 ] && grep -qsx VERSION_CODENAME=bookworm /etc/os-release; } || lacks 'root on Debian 12'; }
has_docker() { { is_root_on_debian || docker version; } > /dev/null 2>&1 || lacks 'a Docker engine, or root on Debian 12'; }
can_emulate_arm64() { is_x86_64 && has_namespaces && { [ -d /proc/sys/fs/binfmt_misc ] || lacks 'a kernel with binfmt_misc'; }; }
can_run_pods() { scripts/test/kube-cluster.sh check target/kube; }
has_spire() { [ -n "${SPIRE_BIN-}" ] || lacks "SPIRE's programs in SPIRE_BIN"; }
can_run_machines() { is_root_on_debian && has_namespaces; }
can_run_machines_with_spire() { can_run_machines && has_spire; }
can_run_zones() { can_run_pods && has_spire; }

# Prints the integration tests of module $1 as paths, because modules have classes of the same name.
test_classes() { find "$1/src/test/java" -name '*IT.java' -printf '%P\n' | sort; }

# Runs the classes on the lines of $2, in module $1; further arguments go to Maven.
failsafe() {
  local code=0 file
  # The last two properties keep the distribution and its AOT caches.
  mvn -B -pl "$1" -am verify -DskipUnitTests -Dit.test="${2//$'\n'/,}" -Dfailsafe.failIfNoSpecifiedTests=false "${@:3}" -Dmaven.clean.skip -Dexec.skip || code=$?
  for file in "$1"/target/{failsafe-reports,evidence.txt}; do
    [ ! -e "$file" ] || cp -r "$file" "$output"
  done
  [ $code = 0 ] || return $code
  grep -qs '<testcase' "$output"/failsafe-reports/TEST-*.xml || { echo "no test of $1 ran; check the step's classes and their tags" >&2 && return 1; }
}

all_tiers=('-Pslow,faults,packaging,clients,nightly' '-Dtier.default=none() | core')

# Runs the comma-separated integration tests $2 of module $1; further arguments go to Maven.
tests() {
  local class classes=''
  for class in ${2//,/ }; do
    classes+=$'\n'$(test_classes "$1" | grep -F "/$class.java") || { echo "$1 has no test $class; update scripts/nightly/steps.sh" >&2 && return 1; }
  done
  failsafe "$1" "${classes:1}" "${all_tiers[@]}" "${@:3}"
}

nightly_tests() { failsafe "$1" "$(test_classes "$1")" -Pnightly "${@:2}"; }

# For tests that compute for minutes, so that optimizing all of their code pays off.
optimized=-Dintegration.test.jvm.flags=-XX:TieredStopAtLevel=4

# These classes have their own step, so that a failure of another does not repeat them.
largest_nexus_classes='/(AccessReportsMatchRequests|BackupDiskUsage|RotationDebtModel|TenantConvergence)IT'

# The arguments of grep select the classes.
nexus_tests() { failsafe nexus "$(test_classes nexus | grep -E "$@")" -Pnightly $optimized; }

fault_sizes=(-Dspike.chaos.{nightly=true,kills=20,audit-kills=30,rotation-seconds=120,missed-writes=100000,pauses=3,pause-seconds=1260})

fault_tests() { tests chaos-tests "$1" "${fault_sizes[@]}"; }

# Runs the classes of chaos-tests that no other step names, so that a new class needs no change here.
other_fault_tests() {
  local named
  named=$(printf '%s\n' "${commands[@]}" | grep -E 'fault_tests |tests chaos-tests ' | grep -oE '\w+IT\b' | paste -sd '|')
  failsafe chaos-tests "$(test_classes chaos-tests | grep -vE "/kubernetes/|/($named)\.java")" "${all_tiers[@]}" "${fault_sizes[@]}"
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

compose() {
  install_conda_package docker-compose docker-compose
  scripts/test/compose.sh
}

kubernetes() {
  local files=()
  if can_use_output release; then
    files=(--release "$results/release")
  elif can_use_output image; then
    files=(--image "$results/image/image.tar")
  fi
  scripts/kubernetes.sh "${files[@]}" -Dspike.chaos.nightly=true
}

# Uses the JDK 21 of the step java21, if that has ever run.
release() {
  local arm=() jdk=${SPIKE_TEST_JDK21:-$root/target/tools/jdk21/lib/jvm}
  [ -d "$jdk" ] || { jdk='' && echo 'java21: skipped as an input, because that step has not installed its JDK'; }
  ! can_use_output arm64 || arm=(--include "$results/arm64")
  scripts/release.sh --trial "${arm[@]}" "$output"
  CLIENT_JAVA_HOME=$jdk deploy/check.sh "$output"
  scripts/reproduce.sh "$output"
}

publish_to_local_registry() {
  install_debian_packages skopeo
  unpack_debian_package docker-registry
  install_conda_package cosign cosign=3
  PATH=$PATH:$root/target/tools/docker-registry/usr/bin scripts/test/publish.sh
}

oldest_processor() {
  ./spike package "$output"
  scripts/test/x86-64-v2.sh "$output"/spike-*-linux-*.tar.gz
  ! can_use_output image || scripts/test/x86-64-v2.sh "$results/image/image.tar"
}

compare_with_previous_release() {
  local directory
  . scripts/release/releases.sh
  # shellcheck disable=SC2119 # without arguments, it lists all releases
  directory=$(build_release "$(select_releases | tail -n 1)")
  ./spike bench release --baseline "$directory/spike" --at-least 0.9 --json "$output/release.json"
}

mutations() {
  scripts/mutations.sh
  cp -r target/mutations/. "$output"
}

chaos_step() { step "$1" --needs has_namespaces scripts/chaos.sh "${@:2}" --output "$results/$1"; }

# Declares an hour's soak on back end $1, without the scenarios that match $2. It has four steps, so that an interruption loses little.
soak_steps() {
  local part scenarios
  scenarios=$(sed -nE 's/^  ([A-Z_]+)\(.*/\L\1/p' chaos-tests/src/main/java/io/spike/chaos/run/Scenario.java | tr _ - | grep -vxE "$2")
  for part in 1 2 3 4; do
    chaos_step "soak-$1-$part" --backend "$1" --hours 0.25 --rounds 1 --scenario "$(sed -n "$part~4p" <<< "$scenarios" | paste -sd ,)"
  done
}

groups=(faults long-tests soak soak-netns soak-docker)

step faults-crashes fault_tests AuditIT,ClusterScaleUpIT,HostSuspendIT,LeaderKillIT,SnapshotCatchUpIT
step faults-pauses fault_tests LeaderPauseIT
step faults-data fault_tests DiskIT,FileCorruptionIT,KeyRotationIT,RestoreIT,TenantMoveIT
step faults-benchmarks fault_tests BenchmarkCommandsIT,BenchmarkRatiosIT,BenchmarkSafetyIT
step faults-clients with_keycloak fault_tests AuditExportIT,ConsoleIT,KeycloakIT,OidcLoginIT,VaultImportIT,VaultServerImportIT
step faults-harness --needs has_namespaces fault_tests FaultHarnessIT
step faults-other other_fault_tests

# Each module with a test tagged nightly gets a step.
while read -r module; do
  case $module in
    chaos-tests | bench) ;; # The steps faults-* and bench-commands run their tests.
    keeper) step long-tests-keeper with_moto nightly_tests keeper ;;
    rotator) step long-tests-rotator with_mysql nightly_tests rotator ;;
    nexus)
      step long-tests-nexus nexus_tests -v "$largest_nexus_classes"
      step long-tests-nexus-large nexus_tests "$largest_nexus_classes"
      ;;
    cli | store) step "long-tests-$module" nightly_tests "$module" $optimized ;;
    *) step "long-tests-$module" nightly_tests "$module" ;;
  esac
done < <(grep -rlF 'Tag("nightly")' ./*/src/test/java | cut -d / -f 2 | sort -u)

soak_steps netns smoke
soak_steps docker 'smoke|upgrade'
chaos_step audit-storage --scenario audit-storage --runs 3
step small-disks --needs has_namespaces tests chaos-tests SmallDiskIT
chaos_step lost-disks --scenario lost-disks --runs 20 --rate 20
chaos_step sick-node --scenario sick-node --runs 10 --rate 20
chaos_step site-lost --scenario site-lost --runs 20 --rate 20
step histories tests store RandomHistoryIT,CrashRecoveryIT,DamagedFilesIT $optimized -Dspike.property.commands=100000 \
  -Dspike.property.seeds=1,2,"$(date +%s)" -Dspike.kill.images=20 -Dspike.damage.bits=40
step raft-files tests raft DamagedRaftFilesIT -Dspike.damage.bits=40
step reads tests raft Invariant05LinearizableReadsIT,ReadsDuringNodeReplacementIT -Dspike.reads.rounds=20
step tenant-matrix tests nexus CrossTenantMatrixIT -Dspike.chaos.nightly=true
step bench-commands nightly_tests bench
step write ./spike bench write --own --rounds 3
step read ./spike bench read --own
step search ./spike bench search
step backup ./spike bench backup
step recovery ./spike bench recovery --writes 88000
step restore ./spike bench restore --times 1
step maintenance ./spike bench maintenance
step growth ./spike bench growth --plot "$results/growth/growth.svg"
step vault-comparison ./spike bench vault --rounds 1
step vault-delay ./spike bench vault --delay 2 --only put,get --connecting 0 --warm-up 240
step previous-release compare_with_previous_release
step hanging-disk --needs has_namespaces ./spike bench hanging-disk
step cold-start scripts/cold-start.sh --own 41
step cli-start ./spike bench cli
step idle --needs is_root ./spike bench idle
step vault-clients scripts/vault-clients.sh
step vault-import scripts/test/vault-import.sh
step alert-rules scripts/test/alert-rules.sh
step gatekeeper scripts/admission-policies.sh gator
step java21 scripts/java21.sh
step upgrade scripts/test-upgrade.sh
# The soak upgrades only from the newest release.
chaos_step upgrade-faults --scenario upgrade --upgrade-from 4454067
step arm64 --needs can_emulate_arm64 scripts/test/arm64.sh "$results/arm64"
step release --needs has_docker release
step image --needs has_docker scripts/release/image.sh "$results/image/image.tar"
step publish --needs is_root_on_debian publish_to_local_registry
step x86-64-v2 --needs is_x86_64 oldest_processor
step machines --needs can_run_machines scripts/test/machines.sh
step machines-spire --needs can_run_machines_with_spire scripts/test/init-spire.sh
step compose --needs can_run_machines compose
step kubernetes --needs can_run_pods kubernetes
step zones --needs can_run_zones scripts/kubernetes.sh --zones
step what-happens examples/what-happens-when.sh all
step spire --needs has_spire scripts/spire.sh
step coverage scripts/coverage.sh --output "$results/coverage"
step mutations mutations

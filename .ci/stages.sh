# shellcheck shell=bash
# The stages of .ci/run. Each builds what it needs, so that it can run alone.

. scripts/release/releases.sh

# shellcheck disable=SC2034 # .ci/run uses it
stages=(verify lint api servers tools system upgrade)
# With the stage system, a run on two cores would take over an hour. The release check runs it.
# shellcheck disable=SC2034 # .ci/run uses it
default_stages=(verify lint api servers tools upgrade)

stage_verify() {
  local command='mvn -B verify'
  if ! grep -qxF "$command" README.md; then
    echo "ci: README.md does not show the test command '$command' on a line of its own" >&2
    return 1
  fi
  $command
}

stage_lint() {
  shellcheck -x spike .ci/{run,*.sh} \
    scripts/{admission-policies,chaos,coverage,find-java,kubernetes,maven-log,mutations,nightly,release,release-check,reproduce}.sh \
    scripts/test-{old-data,tools,upgrade}.sh scripts/{release,test/kube}/*.sh \
    scripts/test/{arm64,dev-cluster,kind,kube-cluster,portable,quick-start,smoke,steps,test-image,upgrade-records,upgrade-unsafe-settings,x86-64-v2}.sh \
    scripts/test/{compose,docker-sandbox,first-year,init-spire,machines,systemd-machines}.sh \
    deploy/debian/usr/share/spike/check{,-sealer} \
    nexus/console/bundle.sh examples/spring-boot/demo.sh deploy/{check,package}.sh deploy/helm/spike/bin/kubectl-spike
  actionlint
  scripts/version.py
  scripts/compatibility.py
  (cd chaos-tests/porcupine && go vet . && ! gofmt -l . | grep .)
  npm run --silent --prefix nexus/console check
  npm run --silent --prefix tools/site check
  scripts/test/alert-rules.sh
  scripts/admission-policies.sh opa kyverno
  # Error Prone compiles a copy of the sources, because other stages are using the build's classes.
  copy=$(mktemp -d)
  trap 'rm -rf "$copy"' EXIT
  # shellcheck disable=SC2046 # module paths are words
  cp -r --parents .mvn config pom.xml $(sed -n 's|.*<module>\(.*\)</module>|\1/pom.xml \1/src|p' pom.xml) nexus/console/{bundle.sh,tsconfig.json} "$copy"
  # The checks that only warn cannot fail the stage. Unlike other builds, this one runs long enough for the optimizing compiler.
  local jvm='-XX:TieredStopAtLevel=4 -XX:MaxInlineLevel=5 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:LoopOptsCount=5 -Xms2g -Xmn1g'
  (cd "$copy" && MAVEN_OPTS="$jvm ${MAVEN_OPTS-}" mvn -B -T1 -Plint -Dspotless.check.skip -Derrorprone.flags=-XepDisableAllWarnings test-compile)
}

# Runs the tests that the arguments select, on a distribution with AOT caches.
run_tests() {
  ./spike version
  forget_failed_tests
  # The two properties keep the distribution and its AOT caches.
  mvn -B verify -Dmaven.clean.skip -Dexec.skip "$@"
}

slower_tests() { run_tests -Pslow,faults,packaging,clients,chaos "$@"; }

# These tests run apart from the slow ones, which fill the shared cluster.
stage_api() { run_tests -Papi; }

# One module at a time, because the load tests of one would starve the short timeouts of another.
stage_servers() { slower_tests -T1 -pl '!chaos-tests' -DskipToolTests; }

stage_tools() { slower_tests -pl '!chaos-tests' -DskipServerTests; }

# These scripts' servers live for seconds, so the optimizing compiler would only take their processor time.
without_optimizing_compiler() { SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1 "$@"; }

stage_system() {
  slower_tests -DskipServerTests -DskipToolTests
  scripts/test/x86-64-v2.sh
  without_optimizing_compiler scripts/test/portable.sh scripts/test/quick-start.sh ./spike --nodes 1
  # Not in the stage lint, because Chromium has timeouts of its own that can expire at idle priority.
  npm run --silent --prefix tools/site build
  npm run --silent --prefix tools/site test
}

newest_release=$(previous_release)

# The part of the release's build that has no timeouts, and so can run at idle priority.
compile_release() {
  local directory
  directory=$(unpack_release "$newest_release") || return
  [ -f "$directory/cli/target/dist/built" ] || (cd "$directory" && mvn -B -T1 -pl '!chaos-tests' compile)
}

stage_upgrade() {
  # The release check opens those in between too.
  scripts/test-old-data.sh "$(oldest_release)" "$newest_release"
  if git cat-file -e "$(release_commit "$newest_release")"; then
    without_optimizing_compiler scripts/test-upgrade.sh --quick
  else
    echo "ci: the upgrade from $newest_release was NOT TESTED, because this clone lacks its commit; run 'git fetch --unshallow'"
  fi
}

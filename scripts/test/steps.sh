# shellcheck shell=bash disable=SC2154 # the caller sets $steps and $logs
# Source this from the repository root, to run the functions step_NAME of scripts/release-check.sh or scripts/nightly.sh.

. scripts/maven-log.sh
note() { echo "${0##*/}: $*" >&2; }
refuse() { note "$*"; exit 2; }

check_step_names() {
  local name
  for name in "$@"; do
    [ "$name" != --help ] || { sed -n '2,/^set /s/^# //p' "scripts/${0##*/}" && echo "Steps: ${steps[*]}" && exit; }
    [[ " ${steps[*]} " == *" $name "* ]] || refuse "unknown step '$name'; use one of: ${steps[*]}"
  done
}

# Installs the tools that the steps $@ need, and builds the distribution.
prepare() {
  mkdir -p "$logs"
  exec 9> target/steps.lock
  flock -n 9 || refuse "another run is using this checkout; wait for it, or use a second clone"
  # The step pods checks its own prerequisites, and can run on another distribution.
  if [ "$*" != pods ]; then
    { [ "$(id -u)" = 0 ] && unshare --net --mount true; } || refuse "run it as root on Debian 12, with permission to create namespaces"
    . scripts/test-tools.sh 9>&-
  fi
  # SPIKE_BUILD=never would test the jars of another commit.
  unset SPIKE_BUILD
  ./spike version 9>&-
  . scripts/find-java.sh
  find_java
  export JAVA_HOME=${java%/bin/java}
}

# Sets $result. Do not call it in a condition, because Bash would then ignore 'set -e' inside the step.
run_step() {
  local start=$SECONDS log=$logs/$1.log code
  note "$1 is running; its log is $log"
  set +e
  (set -e; "step_${1//-/_}") < /dev/null > "$log" 2>&1 9>&-
  code=$?
  set -e
  result=passed
  if [ $code != 0 ] || has_failed_tests "$log"; then
    result=FAILED
    tail -n 30 "$log" | cut -c -300 >&2
  fi
  note "$1 $result in $((SECONDS - start)) s"
}

# Runs the integration tests that the Maven options select, and fails if there is none.
integration_tests() {
  forget_failed_tests
  # The last two properties keep the distribution and its AOT caches.
  mvn -B verify -DskipUnitTests -Dfailsafe.failIfNoSpecifiedTests=false "$@" -Dmaven.clean.skip -Dexec.skip | tee "$logs/maven.txt"
  grep -q 'Tests run: [1-9]' "$logs/maven.txt" || { echo "no test ran; check the names and tags of the step's tests" && return 1; }
}

# Runs the tests on pods, with the Maven options $@.
pod_tests() {
  if scripts/test/kube-cluster.sh check target/kube; then scripts/kubernetes.sh "$@"; else scripts/test/kind.sh "$@"; fi
}

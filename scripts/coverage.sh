#!/usr/bin/env bash
# Measures with JaCoCo which lines and branches the tests execute, and prints a table. A test counts for the code of every module.
# Code that runs only in child processes is not measured. There is no threshold; the script fails only if the build or a test fails.
# Usage: scripts/coverage.sh [--output DIRECTORY] [MAVEN-OPTION...]
# --output: write html/index.html, jacoco.xml, jacoco.csv and maven.log there; default: target/coverage
# Maven options select the tests. The default is the unit tests and the tiers core, api, slow, faults and clients of the product's modules.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
fail() { echo "coverage: $*" >&2; exit 1; }

output=$root/target/coverage
if [ "${1-}" = --output ]; then
  output=$(realpath -m "${2:?--output needs a directory}")
  shift 2
fi
cd "$root"
[ $# -gt 0 ] || set -- -pl '!tools/bench,!chaos-tests' -Paot,api,slow,faults,clients -Dtier.default=core '-Dunit.tests=any() | none()'
. scripts/find-java.sh
find_java
export JAVA_HOME=${java%/bin/java}

mkdir -p "$output"
# The agent appends to its file, and Failsafe would report the failures of an earlier run again.
rm -f ./{*,*/*}/target/{jacoco.exec,failsafe-reports/failsafe-summary.xml}
shopt -s nullglob
# A failed test must not hide the coverage of later modules. They run one at a time, because the load tests of one would starve
# the short timeouts of another.
mvn -B -T1 verify -Pcoverage -Dmaven.test.failure.ignore "$@" > "$output/maven.log" 2>&1 || fail "the build failed; see $output/maven.log"

inputs=(./{*,*/*}/target/jacoco.exec)
[ ${#inputs[@]} -gt 0 ] || fail "no test ran; see $output/maven.log"
cli=${inputs[0]%.exec}/cli.jar
for sources in {*,*/*}/src/main/java; do
  module=${sources%/src/main/java}
  if [[ $module =~ ^(tools/bench|chaos-tests)$ ]] || [ ! -d "$module/target/classes" ]; then continue; fi
  inputs+=(--sourcefiles "$sources")
  for classes in "$module"/target/classes/io/spike/*/*; do
    # The generated Protocol Buffers classes have three times as many lines as the rest of the store.
    [[ $classes == */store/proto ]] || inputs+=(--classfiles "$classes")
  done
done
"$java" -jar "$cli" report "${inputs[@]}" --quiet --name 'SPIKE for Java' --html "$output/html" --xml "$output/jacoco.xml" --csv "$output/jacoco.csv"

awk -F , '
  function add(key) { branches[key] += $6 + $7; taken[key] += $7; lines[key] += $8 + $9; run[key] += $9 }
  function share(covered, all) { return sprintf("%5.1f%% of %6d", all ? 100 * covered / all : 0, all) }
  NR > 1 { split($2, name, "."); add(name[1] "." name[2] "." name[3]); add("total") }
  END { for (key in lines) printf "%-18s %s lines  %s branches\n", key, share(run[key], lines[key]), share(taken[key], branches[key]) }
' "$output/jacoco.csv" | sort
. scripts/maven-log.sh
! print_failed_tests "$output/maven.log" >&2 || fail "tests failed; see $output/maven.log"

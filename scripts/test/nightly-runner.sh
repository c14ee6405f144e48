#!/usr/bin/env bash
# Tests how scripts/nightly.sh resumes and what scripts/release.sh accepts, with trivial steps in a temporary Git repository.
# Also checks that the real steps select every nightly test. Takes seconds, and builds nothing.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
WORK=$(mktemp -d)
trap 'rm -rf "$WORK"' EXIT
# A Git hook's variables would direct the commits below to the real repository.
unset "${!GIT_@}"
export WORK GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1

fail() { echo "nightly-runner: $scenario: $*" >&2; cat "$WORK/out" >&2; exit 1; }
commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m "$scenario"; }
printed() { grep -qF -- "$1" "$WORK/out" || fail "the output lacks '$1'"; }
reported() { grep -qF -- "$1" target/nightly/report.md || fail "the report lacks '$1'"; }

nightly() { # expected exit code, expected steps, arguments...
  local code=0 ran
  : > "$WORK/ran"
  { scripts/nightly.sh "${@:3}" || code=$?; } > "$WORK/out" 2>&1
  ran=$(paste -sd ' ' "$WORK/ran")
  [ "$code: $ran" = "$1: $2" ] || fail "expected exit code $1 and the steps '$2', but got $code and '$ran'"
}

# The build itself fails, because the repository has no sources.
release() { PATH=$WORK/bin:$PATH scripts/release.sh "$@" > "$WORK/out" 2>&1 || true; }
release_starts() { release "$@" && printed 'building 1.1.0'; }
release_requires() {
  release
  grep -q "no passing result for: $1\$" "$WORK/out" || fail "the release did not require exactly: $1"
  ! grep -q building "$WORK/out" || fail 'the release was built'
}

scenario='set-up'
mkdir -p "$WORK"/{bin,repository/{scripts,config}}
for program in mvn npm helm dpkg-deb python3; do ln -s "$(type -P false)" "$WORK/bin/$program"; done
cd "$WORK/repository"
git init -q -b main
cp -r "$root"/scripts/{maven-log.sh,nightly,nightly.sh,release.sh} scripts
echo 'find_java() { java=/none/bin/java; }' > scripts/find-java.sh
printf '#!/bin/sh\necho 1.1.0\n' > scripts/version.py
chmod +x scripts/version.py
echo '## 1.1.0 - 2030-01-01' > CHANGELOG.md
echo target/ > .gitignore
# Each step also runs the commands in the variable of its name: A, B or C.
cat > scripts/nightly/steps.sh << 'END'
prepare_step() { ${BUILD-true}; }
has_tool() { [ -n "${TOOL-}" ] || { echo 'it requires a tool' && false; }; }
act() {
  echo "$1" >> "$WORK/ran"
  mkdir "$output/made"
  eval "${!1-}"
}
groups=(pair)
step pair-a act A
step pair-b act B
step c --needs has_tool act C
END
unset A B C TOOL BUILD
commit
echo "1.0.0 $(git rev-parse HEAD) 1" > config/releases.txt
commit
first=$(git rev-parse HEAD)

scenario='only a trial release needs no results'
release_requires 'pair-a pair-b c'
release_starts --trial

scenario='failed step is repeated, and does not stop the others'
A='false; true' nightly 1 'A B'
release_requires pair-a
nightly 0 A
nightly 0 ''

scenario='release names a step that cannot run, and requires it once it can'
release_starts
printed "c cannot run here (commit ${first:0:9}): it requires a tool"
TOOL=yes release_requires c

scenario='failure remains when its step can no longer run'
TOOL=yes C=false nightly 1 C
nightly 1 ''
release_requires c

scenario='failure remains when its commit is dropped'
commit
TOOL=yes C=false nightly 1 C
git reset -q --hard HEAD~
nightly 1 ''
release_requires c
TOOL=yes nightly 0 C

scenario='failed test fails its step, even if Maven ignores it'
A='echo "[ERROR] Tests run: 1, Failures: 1, Errors: 0, Skipped: 0"' nightly 1 A pair-a
release_requires pair-a
reported '2 of 3 steps have passed'
nightly 0 A

scenario='interrupted step loses its earlier pass'
A='kill -TERM $$' nightly 143 A pair
reported '| pair-a | did not finish |'
B='kill -KILL $$' nightly 137 B pair-b
release_requires 'pair-a pair-b'
nightly 0 'A B'

scenario='named step that was not reached is still required'
A='kill -TERM $$' nightly 143 A pair
release_requires 'pair-a pair-b'

scenario='modified tree gives no pass'
touch untracked
A='rm untracked' B='echo >> CHANGELOG.md; git checkout -q CHANGELOG.md' nightly 0 'A B'
release_requires 'pair-a pair-b'
A='git checkout -q HEAD~' nightly 0 A pair-a
git checkout -q main
nightly 0 'A B'

scenario='named steps are required after a failed build, until the request is withdrawn'
BUILD=false nightly 1 '' pair
release_requires 'pair-a pair-b'
rm target/nightly/*.repeat
release_starts

scenario='named step that cannot run is still required'
nightly 1 '' c
release_requires c
rm target/nightly/c.repeat
release_starts

scenario='late fix keeps results, but not files'
commit
second=$(git rev-parse HEAD)
nightly 0 ''
B='if can_use_output pair-a; then false; fi' nightly 0 B pair-b
reported "| pair-a | passed | ${first:0:9} |"
reported "| pair-b | passed with parts skipped | ${second:0:9} |"
release_starts
printed 'pair-a: skipped as an input'
printed "pair-a passed (earlier commit ${first:0:9})"

scenario='--all repeats the steps of earlier commits'
TOOL=yes C='can_use_output pair-a' nightly 0 'A C' --all

scenario='files of a failed step are not used'
A=false B='can_use_output pair-a' nightly 1 'A B' pair
reported '| pair-b | failed |'

scenario='skipped tests are named'
A='echo "[WARNING] Tests run: 2, Failures: 0, Errors: 0, Skipped: 1, Time elapsed: 1 s -- in SomeIT"' nightly 0 'A B'
printed 'pair-a passed with parts skipped'

scenario='damaged result is no pass'
echo passed > target/nightly/pair-a.result
nightly 0 A

scenario='results of another branch do not count'
git checkout -q -b other "$first"
commit
release_requires 'pair-a pair-b c'
git checkout -q main

for scenario in 'results of the previous release do not count' 'results from before the previous release do not count'; do
  echo "1.0.1 $(git rev-parse HEAD) 1" >> config/releases.txt
  commit
  release_requires 'pair-a pair-b c'
done

scenario='selected directory survives cleaning, and is locked'
# shellcheck disable=SC2016 # the step expands the variable
A='scripts/nightly.sh --results "$results" c || echo "$?" >> "$WORK/ran"' B='rm -r target' nightly 0 'A 2 B' --results ../results
release_starts --results ../results

scenario='mistaken arguments are explained'
release ../results
printed 'name it with --results'
release --results ../mistyped
printed 'mistyped is not a directory'
nightly 1 '' --check --results ../mistyped
printed 'mistyped is not a directory'

scenario='linked directory with other files is refused'
mkdir -p target
ln -s "$WORK/bin" target/nightly
nightly 2 ''
rm target/nightly

scenario='files are found in a directory with brackets'
B='can_use_output pair-a' nightly 0 'A B' --results '../my [results]'

scenario='invalid arguments run nothing'
nightly 2 '' pair-a unknown
nightly 2 '' --all pair-a
nightly 2 '' --results
nightly 2 '' --results "$WORK/bin"
nightly 2 '' --results not-ignored

scenario='real steps select every nightly test'
cd "$root"
results=$WORK
. scripts/nightly/runner.sh
. scripts/nightly/steps.sh
failsafe() { [[ ${*:3} != *-P*nightly* ]] || awk -v module="$1" '{ print module "/src/test/java/" $0 }' <<< "$2"; }
for name in "${steps[@]}"; do
  [[ ! ${commands[$name]} =~ ^(with_[a-z]+ )?([a-z_]*tests .*) ]] || eval "${BASH_REMATCH[2]}"
done > "$WORK/selected"
# scripts/kubernetes.sh runs this package.
printf '%s\n' chaos-tests/src/test/java/io/spike/chaos/kubernetes/*IT.java >> "$WORK/selected"
# The tests of an abstract class run in its subclasses.
grep -rlE 'Tag\("nightly"\)|named = "spike\.chaos\.' -- */src/test/java | xargs grep -LE '^(public )?abstract class' > "$WORK/tagged"
! grep -vxFf "$WORK/selected" "$WORK/tagged" > "$WORK/out" || fail 'no step runs these classes; a nightly test must be in a class named *IT:'

echo 'nightly-runner: passed'

#!/usr/bin/env bash
# Runs mutation tests with PIT. Prints the counts of each area, and lists the mutants that no unit test detects.
#
# Usage: scripts/mutations.sh [--minutes N] [AREA...]
#   AREA          policies, authorizer, tokens or deciders; default: all
#   --minutes N   the time limit for the whole run, including the build; default: 30
#
# Exits with 1 if an area failed or did not finish in time, and with 2 for invalid arguments. Survivors do not fail the run.
# Logs and HTML reports are in target/mutations.
set -euo pipefail
root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"
work=$root/target/mutations

# Sets the module, classes and tests of area $1. Each survivor runs all tests that reach it, so list only quick ones.
select_area() {
  case $1 in
    policies)
      module=store
      classes=(policy.{ActivePolicies,ActivePolicy,CallerSegments,Exclusions,GroupGrantee,LiteralAlternatives}
        policy.{PatternForm,Permission,PolicyIndex,PolicyPattern,PolicySet,PolicyText,ReservedPaths})
      tests=(policy.{'Active*',CallerSegments,Exclusions,IdShapeMatch,PatternTenantConfinement,'Policy*',ReservedPaths}Test)
      ;;
    authorizer)
      module=nexus/authorization
      classes=(access.{Access,Authorizer,Permissions,Principal,Scope})
      tests=('access.*Test')
      ;;
    tokens)
      module=nexus/server
      classes=(token.{CutoffCheck,RoleLimits,StoredCutoff,Token,TokenGroups,Tokens}
        auth.{AuthenticatorChain,VerifiedJwtCache} issuer.{BlockedLogins,JwtClaims,JwtVerifier})
      tests=({token,auth}.'*Test' issuer.{'Blocked*','Jwt*',TrustedIssuer}Test)
      ;;
    deciders)
      module=store
      classes=('*Decider' segment.RecordRemoval metadata.{EntryLifetime,TokenCutoff})
      tests=('*DeciderTest' checkpoint.SignedLogCheckpointTest 'metadata.*Test' log.StateMachineCommandsTest)
      ;;
    *) return 1 ;;
  esac
}

# Prints the given classes of the selected module, and their nested classes, as a list for PIT.
class_list() {
  local name package=io.spike.${module%%/*} list=
  for name in "$@"; do
    list+=",$package.$name,$package.$name\$*"
  done
  echo "${list#,}"
}

reject() { echo "mutations: $*" >&2; exit 2; }

minutes=30
areas=()
while [ $# -gt 0 ]; do
  case $1 in
    --help) sed -n '2,/^set /s/^# \{0,1\}//p' scripts/mutations.sh; exit 0 ;;
    --minutes)
      [[ ${2-} =~ ^[1-9][0-9]{0,3}$ ]] || reject "--minutes needs a number from 1 to 9999"
      minutes=$2
      shift
      ;;
    *)
      select_area "$1" || reject "unknown area '$1'; use policies, authorizer, tokens or deciders"
      areas+=("$1")
      ;;
  esac
  shift
done
[ ${#areas[@]} -gt 0 ] || areas=(policies authorizer tokens deciders)

# PIT runs the tests on Maven's own Java, and not on the toolchain's.
java=
. scripts/find-java.sh
find_java
find_maven
export JAVA_HOME=${java%/bin/java}

rm -rf "$work"
mkdir -p "$work/tmp"
running=
# timeout has its own process group, which an interrupt of this script does not reach.
trap '[ -z "$running" ] || kill "$running"; rm -rf "$work/tmp"' EXIT

for area in "${areas[@]}"; do
  select_area "$area"
  seconds_left=$((minutes * 60 - SECONDS))
  status=124
  if [ "$seconds_left" -gt 0 ]; then
    echo "mutations: $area" >&2
    timeout --kill-after 10 "$seconds_left" mvn -B -T1 -Pmutations -pl "$module" -am process-test-classes \
      -DtargetClasses="$(class_list "${classes[@]}")" -DtargetTests="$(class_list "${tests[@]}")" \
      -DreportsDirectory="$work/$area" > "$work/$area.log" 2>&1 &
    running=$!
    status=0
    wait "$running" || status=$?
    running=
  fi
  case $status in
    0) continue ;;
    124) echo "mutations: $area did not finish in time; raise --minutes, which is $minutes" >&2 ;;
    *) echo "mutations: $area failed; see $work/$area.log" >&2 ;;
  esac
  # A partial report must not be counted.
  rm -rf "${work:?}/$area"
done

python3 scripts/test/mutation-report.py "$work" "${areas[@]}"

#!/usr/bin/env bash
# Runs the steps of scripts/nightly/steps.sh, keeps each step's result, and writes a report. See docs/contributing/nightly.md.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
note() { echo "nightly: $*" >&2; }
refuse() { note "$*"; exit 2; }

usage() {
  cat << END
Usage: scripts/nightly.sh [--results DIRECTORY] [--all | --check | STEP...]

Run the steps that have not passed, or repeat the named steps.

  --results DIRECTORY   keep the results, logs and report in DIRECTORY (default: target/nightly)
  --all                 repeat the steps that passed on an earlier commit, too
  --check               run nothing, and check that the results are sufficient for a release

Steps: ${steps[*]}
Groups of the steps that start with their name: ${groups[*]}

Exit codes: 0 nothing failed, 1 a step or the check failed, 2 invalid arguments or a directory in use.
Only --check tells whether the results count for a release.
END
}

default_results=$root/target/nightly
results=$default_results
mode=
names=()
while [ $# -gt 0 ]; do
  case $1 in
    --results)
      [[ ${2:--} != -* ]] || refuse '--results needs a directory'
      results=$(realpath -m "$2")
      shift
      ;;
    --help) mode=$1 && break ;;
    --all | --check)
      [ -z "$mode" ] || refuse "$1 cannot be combined with $mode"
      mode=$1
      ;;
    -*) refuse "unknown option '$1'; see 'scripts/nightly.sh --help'" ;;
    *) names+=("$1") ;;
  esac
  shift
done
cd "$root"

. scripts/nightly/runner.sh
. scripts/nightly/results.sh
. scripts/nightly/report.sh
. scripts/nightly/steps.sh

[ "$mode" != --help ] || { usage && exit; }
[ -z "$mode" ] || [ ${#names[@]} = 0 ] || refuse "$mode cannot be combined with step names"
for name in "${names[@]}"; do
  contains "$name" "${steps[@]}" "${groups[@]}" || refuse "unknown step '$name'; use one of: ${groups[*]} ${steps[*]}"
done
if [ "$mode" = --check ]; then
  check_results
  exit
fi

is_selected() {
  local group
  if [ ${#names[@]} -gt 0 ]; then
    for group in "${groups[@]}"; do
      if [[ $1 == "$group"-* ]] && contains "$group" "${names[@]}"; then return 0; fi
    done
    contains "$1" "${names[@]}"
  elif [ "$mode" = --all ]; then
    ! has_passed_on_head "$1" || return
  else
    ! has_passed "$1" || return
  fi
}

lock_results
# A step that handles a signal can exit with 0. These traps run before its result is recorded.
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
if [ ${#names[@]} -gt 0 ]; then
  for name in "${steps[@]}"; do
    if is_selected "$name"; then request_repeat "$name"; fi
  done
fi
failed=()
kept=0
for name in "${steps[@]}"; do
  if is_selected "$name"; then
    run_step "$name"
  elif [ ${#names[@]} = 0 ] && ! has_passed_on_head "$name"; then
    kept=$((kept + 1))
  fi
done
write_report
[ $kept = 0 ] || note "kept $kept of ${#steps[@]} results from earlier commits; --all repeats those steps"
note "the report is in $results/report.md"
[ ${#failed[@]} = 0 ] || { note "failed: ${failed[*]}" && exit 1; }

# shellcheck shell=bash disable=SC2154 # scripts/nightly.sh sources this file, and sets the variables
# Declares and runs one step.

steps=()
declare -A commands requirements
. scripts/maven-log.sh

# Usage: step NAME [--needs FUNCTION] COMMAND...
# If this machine cannot run the step, FUNCTION prints the reason and fails. COMMAND gets an empty directory in $output.
step() {
  local name=$1
  shift
  requirements[$name]=true
  [ "$1" != --needs ] || { requirements[$name]=$2 && shift 2; }
  steps+=("$name")
  commands[$name]=$(printf '%q ' "$@")
}

contains() { # word, words...
  local word
  for word in "${@:2}"; do [ "$word" != "$1" ] || return 0; done
  return 1
}

can_run() { "${requirements[$1]}" 2>&1; }

# Whether the running step may use the files of step $1. Files of another commit or of a failed attempt would test the wrong build.
can_use_output() {
  if [ -z "$(uncommitted_files)" ] && has_passed_on_head "$1" && [ -n "$(ls -A "$results/$1" 2> /dev/null)" ]; then return 0; fi
  echo "$1: skipped as an input, because that step has no files from a pass on this commit"
  return 1
}

uncommitted_files() { git status --porcelain --untracked-files=normal 2> /dev/null || echo '(not a Git checkout)'; }

# The modification times also reveal an edit or a checkout that was undone.
tree_state() {
  printf 'HEAD\t%s\n' "$(head_commit)"
  uncommitted_files
  { git ls-files -z | xargs -0 stat --printf '%n\t%y\n'; } 2> /dev/null || true
}

# Prints the lines in which the scripts and Maven report that they left something out.
skipped_parts() {
  grep -a -h -E '(was|were) not (built|run): |: not installed and |^[a-z0-9-]+: skipped|^skipping |Tests run:.*Skipped: [1-9].* in ' "$@" || true
}

run_step() {
  local name=$1 output=$results/$1 reason commit before changes skipped start code
  if ! reason=$(can_run "$name"); then
    note "$name cannot run here: $reason"
    # A failure must not disappear because a later run lacks a prerequisite.
    read_result "$name"
    if contains "$result_status" missing outdated unavailable; then
      rm -rf --one-file-system "$output" "$output".{txt,err}
      write_result "$name" unavailable "$(head_commit)" 0 "$reason"
    elif ! has_passed "$name"; then
      failed+=("$name")
    fi
    return
  fi

  note "$name"
  before=$(tree_state)
  commit=$(head_commit)
  changes=$(uncommitted_files)
  [ -z "$changes" ] || note "the working tree has changes, so the result will not count for a release"
  prepare_step 9>&-
  # This result remains if the script is killed.
  write_result "$name" unfinished "$commit" 0
  rm -rf --one-file-system "$output" "$output".{txt,err}
  mkdir "$output"
  write_report

  start=$SECONDS
  # Inside a condition, the step would continue after a failing command.
  set +e
  (set -e; eval "${commands[$name]}") < /dev/null > "$output.txt" 2> "$output.err" 9>&-
  code=$?
  set -e

  [ -n "$changes" ] || changes=$(diff <(echo "$before") <(tree_state) | sed -n 's/^[<>] //p' | cut -f 1 | sort -u) || true
  skipped=$(skipped_parts "$output.txt")
  if [ $code != 0 ]; then
    failed+=("$name")
    write_result "$name" failed "$commit" $((SECONDS - start)) "exit code $code; see $output.txt and $name.err"
  elif has_failed_tests "$output.txt"; then
    failed+=("$name")
    write_result "$name" failed "$commit" $((SECONDS - start)) "tests failed; see $output.txt"
  elif [ -n "$changes" ]; then
    write_result "$name" modified "$commit" $((SECONDS - start)) "$(head -n 5 <<< "$changes")"
  elif [ -n "$skipped" ]; then
    write_result "$name" partial "$commit" $((SECONDS - start)) "$skipped"
  else
    write_result "$name" passed "$commit" $((SECONDS - start))
  fi
  write_report
  print_result "$name"
}

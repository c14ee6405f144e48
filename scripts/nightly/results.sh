# shellcheck shell=bash disable=SC2034,SC2154 # scripts/nightly.sh sources this file, and shares its variables
# Stores the last result of each step, and decides which results count.
# The first line of STEP.result has the status, commit, date and duration in seconds. Further lines are details.
# STEP.repeat exists from the request to repeat a step until the step starts, so that its earlier pass does not count meanwhile.

declare -A status_texts=(
  [passed]='passed'
  [partial]='passed with parts skipped'
  [failed]='failed'
  [unavailable]='cannot run here'
  [unfinished]='did not finish'
  [waiting]='is still to be repeated'
  [modified]='ran on a modified tree'
  [outdated]='ran on another branch or for an earlier release'
  [missing]='has not run'
)

head_commit() { git rev-parse HEAD 2> /dev/null || echo unknown; }

lock_results() {
  local lock=$results/nightly.lock
  if [ "$results" != "$default_results" ] || [ -L "$results" ]; then
    # Each step deletes the subdirectory of its name, such as "backup".
    [ ! -e "$results" ] || [ -e "$lock" ] || [ -z "$(ls -A "$results")" ] || refuse "$results has other files; name a new or empty directory"
    [[ $(realpath -m "$results")/ != "$root"/* ]] || git check-ignore -q "$lock" || refuse "$results would modify the working tree; name a directory outside it"
  fi
  mkdir -p "$results"
  exec 9> "$lock"
  flock -n 9 || refuse "another run is using $results; wait for it to finish"
}

write_result() { # step, status, commit, seconds, details
  printf '%s %s %s %s\n%s\n' "$2" "$3" "$(date -u +%Y-%m-%dT%H:%MZ)" "$4" "${5-}" > "$results/$1.result.new"
  mv "$results/$1".result{.new,}
  rm -f "$results/$1.repeat"
}

request_repeat() { : > "$results/$1.repeat"; }

# Whether commit $1 is HEAD, or lies between the previous release and HEAD.
is_since_release() {
  local release
  [ "$1" != "$(head_commit)" ] || return 0
  release=$(awk '!/^#/ && NF { commit = $2 } END { print commit }' config/releases.txt)
  [ "$1" != "$release" ] && git merge-base --is-ancestor "$release" "$1" 2> /dev/null && git merge-base --is-ancestor "$1" HEAD
}

# Sets the result_* variables to the result of step $1.
read_result() {
  result_status=missing result_commit='' result_date='' result_seconds=0 result_details=''
  [ -f "$results/$1.result" ] || return 0
  { read -r result_status result_commit result_date result_seconds && result_details=$(cat); } < "$results/$1.result" || true
  if ! contains "$result_status" "${!status_texts[@]}" || [[ ! $result_seconds =~ ^[0-9]+$ ]]; then
    result_status=unfinished result_seconds=0 result_details="$1.result is damaged"
  elif ! contains "$result_status" passed partial unavailable; then
    return 0 # A failure stays visible on any commit: if it were outdated, "cannot run here" could replace it.
  elif ! is_since_release "$result_commit"; then
    result_status=outdated result_details=''
  elif [ "$result_status" != unavailable ] && [ -e "$results/$1.repeat" ]; then
    result_status=waiting result_details="to keep its earlier pass instead, delete $1.repeat"
  fi
}

has_passed() { read_result "$1" && contains "$result_status" passed partial; }
has_passed_on_head() { has_passed "$1" && [ "$result_commit" = "$(head_commit)" ]; }

print_result() {
  local earlier=''
  read_result "$1"
  [ "$result_commit" = "$(head_commit)" ] || ! is_since_release "$result_commit" || earlier='earlier '
  note "$1 ${status_texts[$result_status]}${result_commit:+ (${earlier}commit ${result_commit:0:9})}${result_details:+: ${result_details//$'\n'/; }}"
}

# Fails unless every step that this machine can run has passed. Names each step that did not pass completely on this commit.
check_results() {
  local name required=()
  [ -d "$results" ] || note "$results is not a directory; run the steps, or name their results with --results"
  for name in "${steps[@]}"; do
    if has_passed "$name"; then
      [ "$result_status $result_commit" = "passed $(head_commit)" ] || print_result "$name"
    elif [ "$result_status" = unavailable ] && can_run "$name" > /dev/null; then
      note "$name has not run, and this machine can run it now"
      required+=("$name")
    else
      [ "$result_status" = missing ] || print_result "$name"
      [ "$result_status" = unavailable ] || required+=("$name")
    fi
  done
  [ ${#required[@]} = 0 ] || { note "$results has no passing result for: ${required[*]}" && return 1; }
  note 'every step that this machine can run has passed'
}

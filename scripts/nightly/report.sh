# shellcheck shell=bash disable=SC2016,SC2154 # the report has Markdown code spans; scripts/nightly.sh sets the variables
# Writes report.md from the stored results and logs.

describe_machine() {
  local java
  echo "$(nproc) CPUs ($(sed -n '/^model name/ { s/^[^:]*: //p; q }' /proc/cpuinfo)), $(awk '/MemTotal/ {printf "%.0f GB", $2 / 1e6}' /proc/meminfo), Linux $(uname -r)."
  if IFS= read -r java 2> /dev/null < cli/target/dist/java; then
    sed -n 's/^JAVA_VERSION="\(.*\)"/JDK \1./p' "${java%/bin/java}/release" || true
  fi
}

# Prints the output of step $1. Of Maven's output, it prints only the results and observations of the tests.
summarize_output() {
  local log=$results/$1.txt
  if grep -q '^\[INFO\] Scanning for projects' "$log"; then
    grep -a -E '^\[(INFO|ERROR|WARNING)\].*(Tests run:.*Time elapsed|Failed to execute)|^a (leader|replacement,) ' "$log" || true
    [ ! -f "$results/$1/evidence.txt" ] || cat "$results/$1/evidence.txt"
  else
    cat "$log"
  fi
}

write_report() {
  local name details duration passed=0
  for name in "${steps[@]}"; do
    if has_passed "$name"; then passed=$((passed + 1)); fi
  done
  {
    printf '# Nightly results\n\nWritten by `scripts/nightly.sh` at commit %.9s, %s UTC.\n' "$(head_commit)" "$(date -u '+%Y-%m-%d %H:%M')"
    describe_machine
    printf '\n%d of %d steps have passed.\n' $passed ${#steps[@]}
    printf '\n| Step | Result | Commit | Date | Duration | Details |\n|---|---|---|---|---|---|\n'
    for name in "${steps[@]}"; do
      read_result "$name"
      details=${result_details//$'\n'/<br>}
      duration="$((result_seconds / 60)) min $((result_seconds % 60)) s"
      ! contains "$result_status" missing unavailable unfinished || duration=
      echo "| $name | ${status_texts[$result_status]} | ${result_commit:0:9} | $result_date | $duration | ${details//|/\\|} |"
    done
    for name in "${steps[@]}"; do
      [ -s "$results/$name.txt" ] || continue
      printf '\n## %s\n\n' "$name"
      # The other commands are functions, which a reader cannot run.
      [[ ${commands[$name]%% *} != */* ]] || printf '`%s`\n\n' "${commands[$name]% }"
      printf '```\n%s\n```\n' "$(summarize_output "$name")"
    done
  } > "$results/report.md"
}

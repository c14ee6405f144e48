# shellcheck shell=bash
# Finds the processes that tests leave running.

# Every process that the tests start inherits this mark, whatever becomes of its parents.
export SPIKE_CI_MARK="$$-$RANDOM$RANDOM"

leftovers() {
  local environment pid
  for environment in /proc/[0-9]*/environ; do
    pid=${environment#/proc/}
    pid=${pid%/environ}
    [[ $pid != "$$" && $pid != "$BASHPID" ]] || continue
    if tr '\0' '\n' 2> /dev/null < "$environment" | grep -qxF "SPIKE_CI_MARK=$SPIKE_CI_MARK"; then
      echo "$pid"
    fi
  done
}

# Fails if a process is left, after it has killed that process.
check_leftovers() {
  local left pid
  left=$(leftovers)
  for _ in 1 2 3 4 5; do
    [ -n "$left" ] || break
    sleep 1
    left=$(leftovers)
  done
  if [ -n "$left" ]; then
    echo "ci: the tests left processes behind:" >&2
    for pid in $left; do
      tr '\0' ' ' < "/proc/$pid/cmdline" 2> /dev/null | cut -c1-200 | sed "s/^/ci:   $pid /" >&2 || echo "ci:   $pid" >&2
      kill -9 "$pid" || echo "ci:   $pid has already exited" >&2
    done
    return 1
  fi
  echo "ci: no process left behind"
}

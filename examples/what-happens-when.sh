#!/usr/bin/env bash
# Injects a failure into a temporary cluster while clients write, and reports failed writes and the longest pause.
# Each scenario takes a minute or two. See "Failure handling" in docs/reference/cluster.md.
#
# Usage: examples/what-happens-when.sh SCENARIO...      or 'all'
#   leader-killed      Send SIGKILL to the leader.
#   zone-lost          Kill the leader's zone (two nodes and a Keeper) in a five-node, three-zone cluster.
#   disk-full          Fill the leader's disk, then free it. Requires root.
#   clock-ahead        Move the leader's clock two hours ahead. Downloads libfaketime with apt-get if it is missing.
#   power-gone         Kill all Keepers and nodes, then recover with two shards.
#   backup-refused     Make the backup target unavailable for a while.
#   upgrade-half-way   Upgrade two nodes from the previous release, wait $HOLD seconds (default 120), roll back, then upgrade all nodes
#                      and Keepers. $RELEASED names a built checkout of that release; by default the script builds one.
#   upgrade-held       Upgrade all servers with the hold, roll all back, upgrade again and finalize.
#
# disk-full, clock-ahead and the upgrades require Linux.
# Exits with 1 if a request or a scenario failed. A scenario whose prerequisite is missing is reported and skipped.
set -euo pipefail

self=$(cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)/${BASH_SOURCE[0]##*/}
root=${self%/examples/*}

spike() { "$root/spike" "$@"; }
dev() { "$root/spike" dev "$1" --data-dir "$WORK/data" "${@:2}"; }
say() { echo "$(date +%T) $*" >&2; }

await() { # SECONDS COMMAND...: retry the command until it succeeds
  local end=$((SECONDS + $1))
  until "${@:2}" > /dev/null 2>&1; do
    if [ $SECONDS -ge $end ]; then
      say "timed out after $1 s: ${*:2}"
      spike status >&2 || true
      return 1
    fi
    sleep 0.3
  done
}
leader() { spike status --timeout 1m -f json | sed -n 's/^ *"leader": "\(.*\)",*$/\1/p'; }
unsealed() { [ "$(spike status --timeout 1m -f json | grep -c '"seal": "unsealed"')" = "$1" ]; }
leads() { [ "$(leader)" = "$1" ]; }
leads_not() { local now; now=$(leader) && [ -n "$now" ] && [ "$now" != "$1" ]; }

# Runs a node or Keeper outside 'spike dev' with the same settings, so that it can use another version or clock.
by_hand() { # name, launcher, VARIABLE=value...
  local name=$1 launcher=$2 role=${1%-*} pid
  if [ ! -f "$WORK/$name.env" ]; then
    pid=$(dev ps | awk -v name="$name" '$1 == name { print $3 }')
    tr '\0' '\n' < "/proc/$pid/environ" | grep '^SPIKE_NEXUS_\|^SPIKE_KEEPER_\|^SPIKE_TRUST_ROOT\|^SPIKE_DEVELOPMENT' > "$WORK/$name.env"
  fi
  dev stop "$name"
  stop_by_hand "$name"
  # shellcheck disable=SC2016 # expanded by the inner shell
  setsid "$root/spike" dev as --data-dir "$WORK/data" "spiffe://spike.ist/spike/$role/$name" -- \
    bash -c 'echo $$ > "$1"; mapfile -t set < "$2"; exec env -u SPIKE_ADDR -u SPIKE_NEXUS_API_URL "${set[@]}" "${@:5}" "$3" "$4"' \
    - "$WORK/$name.pid" "$WORK/$name.env" "$launcher" "$role" "${@:3}" >> "$WORK/$name.log" 2>&1 &
  await 300 unsealed "$nodes"
}
stop_by_hand() { # name
  [ -f "$WORK/$1.pid" ] || return 0
  local pid
  pid=$(cat "$WORK/$1.pid")
  kill "$pid" 2> /dev/null || true
  await 60 eval "! kill -0 $pid"
  rm -f "$WORK/$1.pid"
}

leader_killed() {
  local name
  name=$(leader)
  dev kill "$name"
  await 30 leads_not "$name"
  dev start "$name"
}

zone_lost() {
  spike operator transfer nexus-1 >&2
  say 'zone-1 is lost: nexus-1 (the leader), nexus-4 and keeper-1'
  dev kill nexus-1 &
  dev kill nexus-4 &
  dev kill keeper-1
  wait
  sleep 10
  say 'zone-1 is back'
  for name in keeper-1 nexus-1 nexus-4; do dev start "$name"; done
}

disk_full() {
  local name disk
  name=$(leader)
  disk=$WORK/data/$name
  say "filling the disk of $name (the leader) to 97%"
  fallocate -l $(($(df --output=avail -B1 "$disk" | tail -1) - $(df --output=size -B1 "$disk" | tail -1) * 3 / 100)) "$disk/other"
  await 60 leads_not "$name"
  say "$(leader) is the leader; filling the disk of $name completely"
  dd if=/dev/zero of="$disk/more" bs=64k 2> /dev/null || true
  await 60 grep -q 'No space left on device' "$WORK/data/logs/$name.log"
  say "$name has exited"
  sleep 10
  rm "$disk/other" "$disk/more"
  say 'disk space is available again'
}

clock_ahead() {
  local name
  name=$(leader)
  say "the clock of $name (the leader) jumps two hours ahead"
  echo '+2h' > "$WORK/clock"
  await 30 leads_not "$name"
  say "$(leader) is the leader"
  spike status >&2
  sleep 20
  echo '+0' > "$WORK/clock"
}

power_gone() {
  local all=(keeper-1 keeper-2 keeper-3 nexus-1 nexus-2 nexus-3) pids
  pids=$(dev ps | awk '/^(keeper|nexus)-/ { print $3 }')
  for name in "${all[@]}"; do dev kill "$name" & done
  wait
  say "killed all servers: $(echo $pids)"
  for name in "${all[@]}"; do dev start "$name"; done
  say 'all servers restarted without keys'
  for shard in 1 3; do
    spike dev as --data-dir "$WORK/data" spiffe://spike.ist/spike/pilot/role/restore -- "$root/spike" operator shards submit < "$WORK/shards/spike.recovery.$shard.txt" >&2
  done
}

backup_refused() {
  await 60 verified
  mv "$WORK/target" "$WORK/away"
  say 'the backup target is unavailable'
  await 60 eval 'spike status --timeout 1m | grep "^Backup.*;"'
  spike status --timeout 1m | grep '^Backup' >&2
  sleep 10
  mv "$WORK/away" "$WORK/target"
  await 60 eval '! spike status --timeout 1m | grep "^Backup.*;"'
  spike status --timeout 1m | grep '^Backup' >&2
}
verified() { spike status --timeout 1m | grep -q '^Backup *verified'; }

upgrade_half_way() {
  local before
  before=$(levels)
  for name in nexus-1 nexus-2; do
    say "upgrading $name"
    by_hand "$name" "$root/spike"
  done
  spike status >&2
  say "running mixed versions for ${HOLD-120} s"
  sleep "${HOLD-120}"
  for name in nexus-1 nexus-2; do
    say "rolling back $name"
    by_hand "$name" "$RELEASED/spike"
  done
  for name in nexus-1 nexus-2 nexus-3; do
    say "upgrading $name"
    by_hand "$name" "$root/spike"
  done
  if ! has_released_level; then
    say 'all nodes are upgraded; waiting for the feature level to rise'
    await 120 eval '[ "$(levels)" -gt "$before" ]'
  fi
  for name in keeper-1 keeper-2 keeper-3; do
    say "upgrading $name; the leader resends its shard"
    by_hand "$name" "$root/spike"
    await 60 grep -q 'stored a shard' "$WORK/$name.log"
  done
  spike status >&2
}

upgrade_held() {
  local level state=held
  ! has_released_level || state=finalized
  store_records released
  level=$(levels)
  restart_all "$root/spike"
  spike operator upgrade status | grep "^State *$state" >&2
  store_records held
  read_records released held
  restart_all "$RELEASED/spike"
  read_records released held
  store_records rolled-back
  restart_all "$root/spike"
  [ "$(levels)" = "$level" ]
  spike operator upgrade finalize --yes >&2
  has_released_level || [ "$(levels)" -gt "$level" ]
  read_records released held rolled-back
}
restart_all() { # launcher
  local name
  for name in nexus-1 nexus-2 nexus-3 keeper-1 keeper-2 keeper-3; do
    say "restarting $name with $("$1" version)"
    : > "$WORK/$name.log"
    by_hand "$name" "$1" SPIKE_UPGRADE_HOLD=true
    case $name in
      nexus-1) [ "$1" != "$root/spike" ] || check_upgrade >&2 ;;
      keeper-*) await 60 grep -q 'stored a shard' "$WORK/$name.log" ;;
    esac
  done
}
# If nexus-1 is slow, another node responds. The check then exits with 9, and asks to be repeated.
check_upgrade() {
  local code
  for _ in 1 2 3; do
    code=0
    spike operator transfer nexus-1 && spike operator upgrade check || code=$?
    [ $code = 9 ] || break
  done
  return $code
}
store_records() { "$root/scripts/test/upgrade-records.sh" store "$RELEASED/spike" "$WORK" "$1" >&2; }
read_records() {
  local tenant
  for tenant in "$@"; do "$root/scripts/test/upgrade-records.sh" read "$RELEASED/spike" "$WORK" "$tenant" >&2; done
}
levels() { spike audit query --kind FeatureLevelRaised | wc -l; }
# After a release, the checkout has the same feature level until a change needs a new one.
has_released_level() {
  local file=store/src/main/java/io/spike/store/cluster/FeatureLevel.java newest
  newest=$(grep -oE 'NEWEST = [0-9]+;' "$root/$file") && grep -qsF "$newest" "$RELEASED/$file"
}
released() { # commit: builds that release, unless it is already built
  local commit=$1
  RELEASED=$root/target/released-$commit
  if [ ! -f "$RELEASED/cli/target/dist/built" ]; then
    mkdir -p "$RELEASED"
    git -C "$root" archive "$commit" | tar -x -C "$RELEASED"
    SPIKE_BUILD='' "$RELEASED/spike" version > /dev/null
  fi
  export RELEASED
}
faketime() { # prints the path of libfaketime
  local library
  library=$(find /usr/lib "$root/target/faketime" -name libfaketime.so.1 2> /dev/null | head -1)
  if [ -z "$library" ]; then
    mkdir -p "$root/target/faketime"
    (cd "$root/target/faketime" && apt-get download libfaketime > /dev/null && dpkg-deb -x libfaketime_*.deb .)
    library=$(find "$root/target/faketime" -name libfaketime.so.1 | head -1)
  fi
  echo "$library"
}

start() { # launcher, flags of 'spike dev'...
  : > "$WORK/out"
  "$1" dev --data-dir "$WORK/data" "${@:2}" > "$WORK/out" 2>> "$WORK/err" &
  running=$!
  until grep -qx ready "$WORK/out"; do
    kill -0 "$running" 2> /dev/null || { cat "$WORK/err" >&2; exit 2; }
    sleep 0.2
  done
}
running=
stop() {
  local pid
  for pid in "$WORK"/*.pid; do
    [ ! -f "$pid" ] || stop_by_hand "$(basename "$pid" .pid)"
  done
  [ -z "$running" ] || { kill "$running" 2> /dev/null && wait "$running"; } || true
  running=
}
clean() {
  stop
  for disk in "$WORK"/data/nexus-*; do
    ! mountpoint -q "$disk" || umount -l "$disk"
  done
  rm -rf "$WORK"
}

# Starts the cluster for a scenario.
prepare() {
  nodes=3
  case $1 in
    zone-lost)
      nodes=5
      start "$root/spike" --nodes 5 --zones 3
      ;;
    disk-full)
      start "$root/spike"
      stop
      for disk in "$WORK"/data/nexus-?; do
        mv "$disk" "$disk.before"
        mkdir "$disk"
        mount -t tmpfs -o size=2g spike "$disk"
        cp -a "$disk.before/." "$disk"
      done
      start "$root/spike" --set SPIKE_NEXUS_RAFT_SEGMENT_BYTES=65536
      ;;
    backup-refused)
      mkdir "$WORK/target"
      start "$root/spike" --set "SPIKE_NEXUS_BACKUP_TARGET=$WORK/target" --set SPIKE_NEXUS_BACKUP_INTERVAL=5s
      ;;
    clock-ahead)
      local library
      library=$(faketime)
      # One-hour SVIDs would look expired to the node with the shifted clock.
      start "$root/spike" --svid-ttl 86400
      ;;
    upgrade-half-way)
      [ -n "${RELEASED-}" ] || released "$(awk 'END { print substr($2, 1, 7) }' "$root/config/releases.txt")"
      start "$RELEASED/spike"
      ;;
    upgrade-held)
      [ -n "${RELEASED-}" ] || released "$(awk 'END { print substr($2, 1, 7) }' "$root/config/releases.txt")"
      # Holders of recovery shards require a backup target.
      mkdir "$WORK/target"
      start "$RELEASED/spike" --set "SPIKE_NEXUS_BACKUP_TARGET=$WORK/target"
      ;;
    *) start "$root/spike" ;;
  esac
  eval "$(dev env)"
  await 300 unsealed "$nodes"
  case $1 in
    power-gone) spike dev as --data-dir "$WORK/data" spiffe://spike.ist/spike/pilot/role/recover -- "$root/spike" operator shards export --dir "$WORK/shards" >&2 ;;
    clock-ahead)
      echo '+0' > "$WORK/clock"
      # Without the last two variables, every timed wait in the JVM returns at once.
      by_hand nexus-1 "$root/spike" LD_PRELOAD="$library" FAKETIME_TIMESTAMP_FILE="$WORK/clock" FAKETIME_CACHE_DURATION=1 \
        FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
      spike operator transfer nexus-1 >&2
      ;;
  esac
}

if [ "${1-}" = --do ]; then
  nodes=$3
  "${2//-/_}"
  # The scenario ends when all nodes are serving again.
  await 300 unsealed "$nodes"
  exit
fi

[ $# -gt 0 ] || { sed -n '/^# Usage/,/^set/p' "$self" | grep '^#' >&2; exit 1; }
scenarios=(leader-killed zone-lost disk-full clock-ahead power-gone backup-refused upgrade-half-way upgrade-held)
[ "$1" != all ] || set -- "${scenarios[@]}"
for scenario in "$@"; do
  [[ " ${scenarios[*]} " == *" $scenario "* ]] || { echo "unknown scenario '$scenario'; use 'all' or one of: ${scenarios[*]}" >&2; exit 1; }
done
export SPIKE_BUILD=${SPIKE_BUILD-}
spike version > /dev/null
failed=0
chosen_release=${RELEASED-}
for scenario in "$@"; do
  RELEASED=$chosen_release
  # These mount a file system, or restart a server with the settings in /proc, using setsid and bash 4.
  if [[ $scenario =~ ^(disk-full|clock-ahead|upgrade-) ]] && [[ $OSTYPE != linux* || ${SPIKE_PLATFORM-} = portable ]]; then
    echo "$scenario: skipped, because it requires Linux"
    continue
  fi
  if [ "$scenario" = disk-full ] && [ "$(id -u)" != 0 ]; then
    echo "$scenario: skipped, because mounting a file system requires root"
    continue
  fi
  if [ "$scenario" = clock-ahead ] && [ -z "$(faketime)" ]; then
    echo "$scenario: skipped, because libfaketime is not installed and could not be downloaded"
    continue
  fi
  mkdir -p "$root/target"
  WORK=$(mktemp -d "$root/target/when-XXXXXX")
  export WORK
  trap clean EXIT
  prepare "$scenario"
  result=$("$root/scripts/bench.sh" during --yes --patience 300 -- "$self" --do "$scenario" "$nodes") || failed=1
  echo "$scenario: $result"
  clean
  trap - EXIT
done
exit $failed

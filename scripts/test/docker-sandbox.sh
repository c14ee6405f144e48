# shellcheck shell=bash
# Source this, as root, from a test that needs containers. The test then runs in a network of its own that reaches nothing else, with:
#   a Docker engine of its own, and the image localhost/debian, which has systemd
#   $packages, the directory with the output of `./spike package`: the test's first argument, or a new one
#   $work, a temporary directory, and $work/backups, a second disk
# The programs of scripts/test-tools.sh must be installed. SPIKE_TEST_DEBIAN_ROOT names a directory in which to keep the image's files.

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
export PATH=$PATH:/usr/sbin

fail() { echo "${0##*/}: FAILED: $*" >&2; exit 1; }
section() { echo "== $* (after $SECONDS s)"; }

# Runs command $3..., which must exit with code $1 and print text $2.
expect() {
  local code=0 output
  output=$("${@:3}" 2>&1) || code=$?
  printf '$ %s\n%s\n' "${*:3}" "$output"
  [ $code = "$1" ] || fail "exit code $code instead of $1"
  [[ $output == *"$2"* ]] || fail "the output lacks '$2'"
}

eventually() {
  local deadline=$((SECONDS + 300))
  until "$@" > "$work/attempt" 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "'$*' keeps failing: $(cat "$work/attempt")"
    sleep 2
  done
}

if [ -z "${SPIKE_TEST_SANDBOX-}" ]; then
  [ "$(id -u)" = 0 ] || fail 'this test requires root'
  work=$(mktemp -d)
  trap 'rm -rf --one-file-system "$work"' EXIT
  [ $# -gt 0 ] || "$root/spike" package "$work/packages"
  export SPIKE_TEST_DEBIAN_ROOT=${SPIKE_TEST_DEBIAN_ROOT:-$work/debian}
  if [ ! -d "$SPIKE_TEST_DEBIAN_ROOT" ]; then
    # A later run must not find the files of an interrupted one.
    "$root/scripts/release/debian-root.sh" "$(dpkg --print-architecture)" "$work/bootstrapped" \
      --include=systemd,systemd-sysv,dbus,mount,curl,openssl,sudo,gnupg,jq,nginx,postgresql,python3-minimal,tpm2-tools,swtpm,libtss2-tcti-swtpm0t64,libtss2-rc0t64,libtss2-esys-3.0.2-0t64,libtss2-tctildr0t64
    mv "$work/bootstrapped" "$SPIKE_TEST_DEBIAN_ROOT"
  fi
  SPIKE_TEST_SANDBOX=$work unshare --net --mount "$0" "$(realpath -e "${1:-$work/packages}")"
  echo "${0##*/}: passed in $SECONDS s"
  exit
fi

work=$SPIKE_TEST_SANDBOX
# shellcheck disable=SC2034 # the tests use it
packages=$1
cd "$work" || exit
ip link set lo up
mount -t tmpfs -o mode=755 sandbox /run
# The containers have their own disk too, because the nodes would report this machine's if it is rather full.
for disk in backups docker; do
  truncate -s 20G $disk.img
  mkfs.ext4 -q $disk.img
  mkdir $disk
  mount -o loop,nobarrier $disk.img $disk
  # As under systemd.
  mount --make-shared $disk
done

echo '{}' > daemon.json
export DOCKER_HOST=unix://$work/docker.sock
dockerd --host="$DOCKER_HOST" --config-file=daemon.json --data-root="$work/docker" --bridge=none --iptables=false --ip6tables=false \
  --ip-forward=false --ip-masq=false > engine.log 2>&1 &

stop_engine() {
  local code=$?
  set +e
  [ $code = 0 ] || print_logs >&2
  docker ps -aq | xargs -r docker rm -f > /dev/null
  jobs -p | xargs -r kill
  wait
}
trap stop_engine EXIT
eventually docker version
tar -C "$SPIKE_TEST_DEBIAN_ROOT" -c . | docker import - localhost/debian > /dev/null

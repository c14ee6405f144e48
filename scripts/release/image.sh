#!/usr/bin/env bash
# Builds deploy/Dockerfile and runs the image as its header describes: the CLI must print its version, and a Keeper must fail only
# because the Workload API is missing.
# A running Docker engine pulls the base image from a registry. Without one, root on Debian 12 gets a temporary engine, and a base image
# from Debian's packages. Otherwise the script does nothing. The image has the architecture of the archive.
# Usage: scripts/release/image.sh [--packages DIRECTORY] [ARCHIVE]      ARCHIVE: also save the image there, for scripts/kubernetes.sh
# --packages: use the archive in DIRECTORY instead of running `./spike package`
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
packages=
if [ "${1-}" = --packages ]; then
  packages=$(realpath -e "${2:?--packages needs a directory}")
  shift 2
fi
archive=${1-}
image=localhost/spike:test
base=$(sed -n 's/^ARG BASE=//p' "$root/deploy/Dockerfile")
memlock=67108864
# The legacy builder cannot build for another architecture.
export DOCKER_BUILDKIT=1
engine=
fail() { echo "image: $*" >&2; exit 1; }

# The engine has no bridge and changes no firewall rule. Its packages are unpacked, because installing them would start services.
start_engine() {
  local deb tools=$work/tools
  apt-get update -qq
  (cd "$work" && apt-get download -qq -o APT::Sandbox::User=root docker.io containerd runc tini libdevmapper1.02.1)
  for deb in "$work"/*.deb; do dpkg-deb -x "$deb" "$tools"; done
  export PATH=$tools/usr/bin:$tools/usr/sbin:$PATH DOCKER_HOST=unix://$work/docker.sock
  echo '{}' > "$work/daemon.json"
  LD_LIBRARY_PATH=$tools/lib/$(uname -m)-linux-gnu dockerd --host="$DOCKER_HOST" --config-file="$work/daemon.json" --data-root="$work/data" \
    --exec-root="$work/exec" --pidfile="$work/pid" --bridge=none --iptables=false --ip6tables=false --ip-forward=false --ip-masq=false \
    > "$work/engine.log" 2>&1 &
  engine=$!
  "$root/scripts/release/debian-root.sh" "$architecture" "$work/base"
  docker version > /dev/null || fail "the Docker engine did not start: $(tail -3 "$work/engine.log")"
  base=localhost/debian:13
  # With Debian 12's engine, a build does not find an imported image of another architecture.
  printf 'FROM scratch\nCOPY . /\n' > "$work/Dockerfile"
  docker build --platform "linux/$architecture" -f "$work/Dockerfile" -t $base "$work/base"
  # The engine may lack the privilege to raise the limit that it inherits.
  [ "$(ulimit -Hl)" = unlimited ] || memlock=$(($(ulimit -Hl) * 1024))
}

clean_up() {
  docker image rm -f $image > /dev/null 2>&1 || true
  if [ -n "$engine" ] && kill "$engine" 2> /dev/null; then wait "$engine" || true; fi
  # The engine leaves this mounted.
  umount "$work/exec/netns/default" 2> /dev/null || true
  rm -rf --one-file-system "$work"
}

if docker version > /dev/null 2>&1; then
  own_engine=
elif [ "$(id -u)" = 0 ] && grep -qsx VERSION_CODENAME=bookworm /etc/os-release; then
  own_engine=yes
else
  echo "the image was not built: Docker is not available"
  exit 0
fi
work=$(mktemp -d)
trap clean_up EXIT
if [ -n "$packages" ]; then
  mkdir "$work/package"
  cp "$packages"/spike-*-linux-*.tar.gz "$work/package"
else
  "$root/spike" package "$work/package" >&2
fi
set -- "$work"/package/spike-*-linux-*.tar.gz
[ $# = 1 ] || fail "$packages has archives of several architectures; use a directory with one"
architecture=$(sed 's/.*-linux-//; s/.tar.gz$//; s/x64/amd64/' <<< "$1")
[ -z "$own_engine" ] || start_engine >&2
docker build ${own_engine:+--network none} --platform "linux/$architecture" -f "$root/deploy/Dockerfile" --build-arg "BASE=$base" -t $image "$work/package" >&2
start() {
  docker run --platform "linux/$architecture" --rm --network none --read-only --tmpfs /tmp:exec --ulimit "memlock=$memlock" --cap-drop ALL --security-opt no-new-privileges \
    -e SPIKE_SPIFFE_SOURCE_TIMEOUT=1s "$@"
}
start --entrypoint spike $image version
start $image keeper 2> "$work/err" && fail "the Keeper started without an identity"
tail -1 "$work/err" | grep -q /run/spire/agent/public/api.sock || { cat "$work/err" >&2; fail "the Keeper failed for a reason other than the missing Workload API"; }
[ -z "$archive" ] || docker save $image > "$archive"
echo "the image builds and starts"

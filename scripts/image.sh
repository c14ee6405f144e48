#!/usr/bin/env bash
# Builds deploy/Dockerfile and runs the image as its header describes: the CLI must print its version, and a Keeper must fail only
# because the Workload API is missing. Does nothing if Docker is not available. The base image comes from a registry.
# Usage: scripts/image.sh
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
fail() { echo "image: $*" >&2; exit 1; }

if ! docker version > /dev/null 2>&1; then
  echo "the image was not built: Docker is not available"
  exit 0
fi
work=$(mktemp -d)
image=spike-check:$$
trap 'rm -rf "$work"; docker image rm -f "$image" > /dev/null 2>&1 || true' EXIT
"$root/spike" package "$work" >&2
docker build -f "$root/deploy/Dockerfile" -t "$image" "$work" >&2
start() {
  docker run --rm --read-only --tmpfs /tmp:exec --ulimit memlock=67108864 --cap-drop ALL --security-opt no-new-privileges \
    -e SPIKE_SPIFFE_SOURCE_TIMEOUT=1s "$image" "$@"
}
start version
start keeper 2> "$work/err" && fail "the Keeper started without an identity"
tail -1 "$work/err" | grep -q /run/spire/agent/public/api.sock || { cat "$work/err" >&2; fail "the Keeper failed for a reason other than the missing Workload API"; }
echo "the image builds and starts"

#!/usr/bin/env bash
# Runs a command on Linux with the code that SPIKE uses on macOS, and with BusyBox in place of the GNU utilities. Requires busybox.
# Usage: scripts/test/portable.sh COMMAND...
set -euo pipefail

busybox=$(command -v busybox) || { echo "portable: busybox is not on PATH; install it" >&2; exit 1; }
bin=$(mktemp -d)
trap 'rm -r "$bin"' EXIT
for program in awk cat chmod cmp cp cut dirname du find grep ln mkdir mktemp mv readlink realpath rm sed sleep sort tail tee touch tr xargs; do
  ln -s "$busybox" "$bin/$program"
done
PATH=$bin:$PATH SPIKE_PLATFORM=portable "$@"

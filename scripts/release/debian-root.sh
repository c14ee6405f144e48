#!/usr/bin/env bash
# Installs a minimal Debian 13 with CA certificates into a directory, for machines without an image registry. Requires root on Debian.
# Usage: scripts/release/debian-root.sh ARCHITECTURE DIRECTORY [MMDEBSTRAP-OPTION...]
set -euo pipefail

if ! command -v mmdebstrap > /dev/null; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends mmdebstrap debian-archive-keyring
fi
exec mmdebstrap --quiet --mode=root --skip=check/qemu --architectures="$1" --variant=essential --include=ca-certificates,libstdc++6 \
  --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/man/*' "${@:3}" trixie "$2"

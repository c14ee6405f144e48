#!/usr/bin/env bash
# Assembles a root file system like that of deploy/Dockerfile in seconds, without Docker or an image registry, and prints its OCI config.
# It uses the build's JDK instead of a jlink runtime, so that the distribution's AOT caches stay valid. Requires Debian 12.
# Usage: scripts/test/test-image.sh DIRECTORY      an earlier image in it is replaced
set -euo pipefail
umask 022

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
dist=$root/cli/target/dist
image=$(realpath -m "${1:?usage: scripts/test/test-image.sh DIRECTORY}")
spike=$image/opt/spike

# The programs of Debian's slim image that the launcher, the chart and the manual use, and their libraries.
if [ ! -x "$image/bin/bash" ]; then
  debs=$(mktemp -d)
  trap 'rm -r "$debs"' EXIT
  (cd "$debs" && apt-get download -qq -o APT::Sandbox::User=root bash coreutils dash findutils grep sed tar libacl1 libattr1 libc-bin \
    libc6 libgcc-s1 libgmp10 libpcre2-8-0 libselinux1 libstdc++6 libtinfo6 zlib1g) >&2
  mkdir -p "$image"
  for deb in "$debs"/*.deb; do
    dpkg-deb --fsys-tarfile "$deb" | tar -C "$image" -x --exclude=./usr/share --exclude='*/gconv'
  done
  install -d -m 1777 "$image/tmp"
  install -d -m 700 -o 10001 -g 10001 "$image/data"
fi

IFS= read -r java < "$dist/java"
rm -rf "$spike"
mkdir -p "$spike"/{bin,runtime}
tar -C "${java%/bin/java}" -ch --exclude={src.zip,ct.sym,'*.jsa',cacerts} bin/java conf lib release | tar -C "$spike/runtime" -x
# The JVM validates its AOT caches by file modification time.
find "$dist" -mindepth 1 -maxdepth 1 -exec cp -r --preserve=timestamps -t "$spike" {} +
cp -r "$root/controllers/sync/target/dist" "$spike/sync"
cp -r "$root/controllers/rotator/target/dist" "$spike/rotator"
cp "$root/spike" "$spike/bin"
echo runtime/bin/java > "$spike/java"
chmod -R u=rwX,go=rX "$spike"

instruction() { sed -n "s/^$1 //p" "$root/deploy/Dockerfile"; }
variables=$(instruction ENV | sed 's|[$]PATH|/usr/sbin:/usr/bin:/sbin:/bin|; s/ /", "/g')
# As in the other tests: the optimizing compiler would take most of a short-lived cluster's CPU time.
printf '{"Env": ["%s", "SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1"], "User": "%s", "Entrypoint": %s}\n' "$variables" "$(instruction USER)" "$(instruction ENTRYPOINT)"

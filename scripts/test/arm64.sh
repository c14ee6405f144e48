#!/usr/bin/env bash
# Builds the ARM64 packages and image from this checkout's jars, and tests them under QEMU. Requires root on Debian for x86-64.
# While it runs, it registers QEMU with the kernel for ARM64 programs, unless an emulator is already registered.
# Usage: scripts/test/arm64.sh DIRECTORY [STEP...]      the directory is for `scripts/release.sh --trial --include`
# The steps, by default all: maven package quick-start image
# SPIKE_PACKAGE_CACHES=yes: also build the AOT caches, whose training cluster can be too slow to start under emulation
set -euo pipefail

to=$(realpath -m "${1:?usage: scripts/test/arm64.sh DIRECTORY [STEP...]}")
steps=${*:2}
cd -P "$(dirname "${BASH_SOURCE[0]}")/../.."
system=$PWD/target/tools/arm64
jdk=$system/usr/lib/jvm/java-25-openjdk-arm64
formats=/proc/sys/fs/binfmt_misc
work=$(mktemp -d)
trap '[ ! -e $formats/spike-aarch64-$$ ] || echo -1 > $formats/spike-aarch64-$$; rm -rf "$work"' EXIT

if [ ! -f "$system/complete" ]; then
  rm -rf "$system"
  mkdir -p "$system"
  scripts/release/debian-root.sh arm64 "$system" --variant=extract --include=base-files,openjdk-25-jdk-headless
  # Absolute links would lead to this machine's files.
  find "$system" -type l -lname '/*' -printf '%p\n%l\n' | while read -r link && read -r target; do ln -sfn "$system$target" "$link"; done
  (cd "$work" && apt-get download -qq -o APT::Sandbox::User=root qemu-user-static && dpkg-deb -x ./*.deb qemu)
  cp "$work"/qemu/usr/{bin/qemu-aarch64-static,lib/binfmt.d/qemu-aarch64.conf} "$system"
  touch "$system/complete"
fi
[ -e $formats/register ] || mount -t binfmt_misc binfmt_misc $formats
[ -e $formats/qemu-aarch64 ] ||
  sed "s|^:qemu-aarch64:|:spike-aarch64-$$:|; s|:/usr/.*|:$system/qemu-aarch64-static:F|" "$system/qemu-aarch64.conf" > $formats/register
# QEMU's default processor has pointer authentication and SVE, which are slow to emulate.
export QEMU_LD_PREFIX=$system QEMU_CPU=cortex-a72
export SPIKE_HTTP_CLIENT_TIMEOUT=2m

./spike version
IFS= read -r java < cli/target/dist/java
for step in ${steps:-maven package quick-start image}; do
  echo "arm64: $step"
  case $step in
    # The parts of the build that run native programs, esbuild and protoc, must give the same output.
    maven)
      mkdir "$work/source"
      git archive HEAD | tar -C "$work/source" -x
      (cd "$work/source" && JAVA_HOME=$jdk MAVEN_OPTS=-Djavax.net.ssl.trustStore=${java%/bin/java}/lib/security/cacerts \
        mvn -B -q -T1 -pl nexus/console,store -am -Dmaven.main.skip -Denforcer.skip compile)
      for output in nexus/console/target/main.js store/target/generated-sources/protobuf; do diff -rq $output "$work/source/$output"; done
      ;;
    package) SPIKE_PACKAGE_CACHES=${SPIKE_PACKAGE_CACHES-no} SPIKE_PACKAGE_JDK=$jdk ./spike package "$to" ;;
    quick-start)
      tar -C "$work" -xzf "$to"/spike-*-linux-arm64.tar.gz
      SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1 scripts/test/quick-start.sh "$work"/spike-*/bin/spike --nodes 1 --keepers 1
      ;;
    image) scripts/release/image.sh --packages "$to" "$to/image.tar" ;;
    *) echo "arm64: unknown step '$step'; use maven, package, quick-start or image" >&2 && exit 2 ;;
  esac
done
echo "arm64: passed"
